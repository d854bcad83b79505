-- Upgrades tables of version 1, 2 or 3 to version 4, and leaves others as they are. It is one atomic statement that
-- rewrites no rows. Run it as the owner of the tables, who also needs CREATE on their schema.
-- For Flyway this is a callback, which runs after the application's migrations and has no place in their history.
DO '
DECLARE
    entry_table regclass := to_regclass(''casty_entry'');
    home text := (SELECT nspname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid = entry_table);
    old_search_path text := current_setting(''search_path'');
    old_lock_timeout text := current_setting(''lock_timeout'');
    item record;
BEGIN
    IF entry_table IS NULL THEN
        RAISE WARNING ''nothing was upgraded, because the table % does not exist'', ''casty_entry'';
        RETURN;
    ELSIF NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = entry_table AND attname IN (''pieces'', ''piece_count'')) THEN
        RETURN;
    END IF;

    -- Flyway holds no lock during a callback, and several processes may start at once. Above READ COMMITTED, a query of
    -- the catalog would not see what another process has done during that wait.
    PERFORM pg_advisory_xact_lock(hashtext(''casty:'' || home));
    BEGIN
        PERFORM piece_total FROM casty_entry LIMIT 0;
        RETURN;
    EXCEPTION WHEN undefined_column THEN
        NULL;
    END;

    -- The tables may be further down the search path, and the new one belongs beside them.
    PERFORM set_config(''search_path'', quote_ident(home), true);
    IF to_regclass(''casty_request'') IS NOT NULL THEN
        RAISE EXCEPTION ''the table % exists already. If the restore of an older dump has left it behind, run DROP TABLE %'',
            ''casty_request'', ''casty_request'';
    END IF;

    -- Revokes the lease of a process that lacks version 4 and has been silent for a minute, and fails if there is a live
    -- one. A process that supports version 4 identifies itself with a UUID that is not of the standard variant.
    FOR item IN
        SELECT id, name, seen_at FROM casty_writer
        WHERE substr(CAST(holder AS text), 20, 1) IN (''8'', ''9'', ''a'', ''b'') FOR UPDATE
    LOOP
        IF (item.seen_at < now() - interval ''1 minute'') IS NOT TRUE THEN
            RAISE EXCEPTION ''% runs a release of Casty without table version 4, and must be stopped first'', item.name;
        END IF;
        UPDATE casty_writer SET holder = NULL, session = session + 1 WHERE id = item.id;
    END LOOP;

    -- Waiting for the first lock blocks no writer, and cancels an autovacuum. All writers queue behind the second one, so
    -- each attempt must give up quickly.
    LOCK TABLE casty_actor, casty_entry IN SHARE UPDATE EXCLUSIVE MODE;
    PERFORM set_config(''lock_timeout'', ''250ms'', true);
    FOR attempt IN 1..4 LOOP
        BEGIN
            LOCK TABLE casty_actor, casty_entry IN ACCESS EXCLUSIVE MODE;
            EXIT;
        EXCEPTION WHEN lock_not_available THEN
            IF attempt = 4 THEN
                RAISE;
            END IF;
            PERFORM pg_sleep(0.5);
        END;
    END LOOP;

    -- Each version renames a column that every read or write of a state uses. The statements of a process that lacks the
    -- version therefore fail, even if it resumes after a pause.
    IF NOT EXISTS (SELECT FROM casty_version WHERE version = 3) THEN
        ALTER TABLE casty_actor
            SET (fillfactor = 60),
            -- The newest entries, or null. If there are several, each is preceded by its length in 4 bytes.
            ADD COLUMN tail bytea,
            ADD COLUMN tail_entries integer,
            -- Null unless the tail is the whole state. In that case, whether its first entry is a snapshot.
            ADD COLUMN tail_snapshot boolean;
        ALTER TABLE casty_entry RENAME COLUMN pieces TO piece_count;
        INSERT INTO casty_version (version) VALUES (3);
    END IF;
    ALTER TABLE casty_entry RENAME COLUMN piece_count TO piece_total;

    -- One row per answered once(id) request, written in the same transaction as the change of its handler.
    CREATE TABLE casty_request (
        -- A hash of the actor, followed by a hash of the actor and the id.
        hash uuid PRIMARY KEY,
        -- When the row may be deleted.
        expires_at timestamptz NOT NULL,
        -- The path of the actor without the scope of a cluster, and the id with all but printable ASCII escaped.
        actor text COLLATE "C" NOT NULL,
        id text COLLATE "C" NOT NULL,
        -- The stable name of the class of the message.
        message text NOT NULL,
        -- The hash of the message, and its outcome, which is empty for an acknowledgement. Null after an erasure.
        fingerprint bytea,
        reply bytea
    ) WITH (autovacuum_vacuum_scale_factor = 0.05, vacuum_truncate = false);
    CREATE INDEX casty_request_expires_at ON casty_request (expires_at);

    -- The new table gets the owner and the grants of the table of entries, so that running processes can use it at once.
    FOR item IN
        SELECT privilege_type, CASE grantee WHEN 0 THEN ''PUBLIC'' ELSE CAST(CAST(grantee AS regrole) AS text) END AS name
        FROM pg_class, aclexplode(coalesce(relacl, acldefault(''r'', relowner))) WHERE oid = entry_table
    LOOP
        EXECUTE format(''GRANT %s ON %s TO %s'', item.privilege_type, ''casty_request'', item.name);
    END LOOP;
    BEGIN
        EXECUTE format(''ALTER TABLE %s OWNER TO %s'', ''casty_request'',
            (SELECT CAST(relowner AS regrole) FROM pg_class WHERE oid = entry_table));
    EXCEPTION WHEN insufficient_privilege THEN
        NULL; -- That role may not create tables here. It has the grants anyway.
    END;

    INSERT INTO casty_version (version) VALUES (4);
    PERFORM set_config(''lock_timeout'', old_lock_timeout, true);
    PERFORM set_config(''search_path'', old_search_path, true);
END
';
