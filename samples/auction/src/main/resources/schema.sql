CREATE TABLE IF NOT EXISTS auction (
  id varchar PRIMARY KEY,
  title varchar NOT NULL,
  closed boolean NOT NULL DEFAULT false
);

CREATE TABLE IF NOT EXISTS bid (
  auction varchar,
  number int,
  bidder varchar NOT NULL,
  cents int NOT NULL,
  PRIMARY KEY (auction, number)
);

CREATE OR REPLACE VIEW listing AS
SELECT id, title, closed, (SELECT max(cents) FROM bid WHERE bid.auction = id) AS cents
FROM auction
ORDER BY closed, title;
