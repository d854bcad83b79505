casty:
  strict: true # a misspelled casty.* property fails startup
  postgres:
    enabled: true
    url: jdbc:postgresql://localhost:5432/wallets?user=wallets&password=secret
spring:
  mvc:
    problemdetails:
      enabled: true # puts the reason for a bad request into the response
