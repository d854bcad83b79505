spring:
  application.name: auction
  profiles.default: folder
  sql.init.mode: always
  threads.virtual.enabled: true
  mvc.problemdetails.enabled: true
server.address: 127.0.0.1 # the sample has no authentication
management.endpoints.web.exposure.include: health, prometheus
casty:
  strict: true
  ask-timeout: 30s # longer than a failover
  dashboard.enabled: true
logging.level:
  root: info
  dev.casty.events: info
---
spring:
  config.activate.on-profile: folder
  datasource.url: jdbc:h2:${FOLDER:./auction-data}/catalog;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE
casty.journal: ${FOLDER:./auction-data}/journal
---
spring:
  config.activate.on-profile: postgres
  datasource.url: ${DATABASE}
casty:
  postgres.enabled: true
  cluster:
    enabled: true
    port: 0 # instances find each other through the database
