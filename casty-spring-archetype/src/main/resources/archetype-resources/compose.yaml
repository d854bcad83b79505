# The database of the postgres profile, for development.
services:
  postgres:
    image: postgres:18
    environment:
      POSTGRES_DB: wallets
      POSTGRES_USER: wallets
      POSTGRES_PASSWORD: secret
    ports:
      - "127.0.0.1:5432:5432"
    volumes:
      - data:/var/lib/postgresql
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U wallets
      interval: 2s
      retries: 30
volumes:
  data:
