spring:
  application:
    name: shop
casty:
  strict: true # a misspelled casty.* property fails startup
  journal: ${JOURNAL:shop-states} # each instance needs its own directory
  cluster:
    enabled: true
    network: local
    host: ${HOST:127.0.0.1}
    port: ${NODE_PORT:7001}
    seeds: ${SEEDS:}
  dashboard:
    enabled: ${DASHBOARD:false}
management:
  endpoint:
    health:
      probes:
        enabled: true
---
spring:
  config:
    activate:
      on-profile: postgres
casty:
  postgres:
    enabled: true
    url: ${DATABASE:jdbc:postgresql://localhost/shop?user=shop}
