SELECT format('DROP TABLE %I.%I CASCADE', schemaname, tablename) FROM pg_tables
WHERE schemaname = 'shop' AND starts_with(tablename, 'casty_') AND tablename <> 'casty_projection' \gexec
