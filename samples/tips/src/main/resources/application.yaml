spring:
  application.name: tips
  threads.virtual.enabled: true
  mvc.problemdetails.enabled: true
server.address: 127.0.0.1 # the sample has no authentication
casty.journal: target/journal
