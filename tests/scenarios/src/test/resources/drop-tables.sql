SELECT format('DROP TABLE %I.%I CASCADE', schemaname, tablename) FROM pg_tables
WHERE schemaname = 'shop' AND starts_with(tablename, 'casty_') AND tablename <> 'casty_projection' \gexec

-- Marks the projections that have run, so that Casty rebuilds those that the dump lacks.
SELECT to_regclass('shop.casty_projection') IS NOT NULL AS has_projections \gset
\if :has_projections
SELECT DISTINCT format('CREATE TYPE %s AS ()', marker)
FROM shop.casty_projection, concat('shop.casty_ran_', left(encode(sha256(convert_to(name, 'UTF8')), 'hex'), 16)) marker
WHERE to_regtype(marker) IS NULL \gexec
\endif
