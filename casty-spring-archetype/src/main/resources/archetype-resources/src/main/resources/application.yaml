casty:
  strict: true # a misspelled casty.* property fails startup
  journal: journal # the folder that stores the actors, unless PostgreSQL is enabled
server:
  address: 127.0.0.1 # remove this once the service authenticates its clients
spring:
  mvc:
    problemdetails:
      enabled: true # puts the reason for a bad request into the response
---
spring:
  config:
    activate:
      on-profile: postgres
casty:
  postgres:
    enabled: true
    url: jdbc:postgresql://localhost:5432/wallets?user=wallets&password=secret
