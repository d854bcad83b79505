bank:
  limit: 1000
casty:
  strict: true
  require-provided: true
  ask-timeout: 30s
  postgres:
    enabled: true
    migrate: false
    outbox: true
  dashboard:
    enabled: true
  repair:
    enabled: true
    users: grace
server:
  address: 127.0.0.1
spring:
  main:
    banner-mode: off
  flyway:
    locations: classpath:db/casty-tables,classpath:db/casty-outbox,classpath:db/migration
  jpa:
    open-in-view: false
    hibernate:
      ddl-auto: validate
management:
  endpoints:
    web:
      exposure:
        include: health,castyrepair
  endpoint:
    health:
      show-components: always
      probes:
        enabled: true
logging:
  level:
    root: warn
    dev.casty.spring: info
    dev.casty.audit: info
