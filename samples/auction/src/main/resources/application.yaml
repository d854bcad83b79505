spring:
  application.name: auction
  datasource.url: ${DATABASE}
  threads.virtual.enabled: true
  mvc.problemdetails.enabled: true
server.address: 127.0.0.1 # the sample has no authentication
management.endpoints.web.exposure.include: health, prometheus
casty:
  strict: true
  ask-timeout: 30s # longer than a failover
  dashboard.enabled: true
  postgres.enabled: true
  cluster:
    enabled: true
    port: 0 # instances find each other through the database
logging.level:
  root: info
  dev.casty.events: info
