CREATE TABLE IF NOT EXISTS revenue (
  month varchar PRIMARY KEY,
  cents bigint NOT NULL
);
