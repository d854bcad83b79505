spring:
  application.name: billing
  datasource.url: ${DATABASE}
  sql.init.mode: always
  threads.virtual.enabled: true
  mvc.problemdetails.enabled: true
server.address: 127.0.0.1 # the sample has no authentication
casty:
  ask-timeout: 30s # longer than a failover
  dashboard.enabled: true
  postgres.enabled: true
  cluster:
    enabled: true
    port: 0 # instances find each other through the database
