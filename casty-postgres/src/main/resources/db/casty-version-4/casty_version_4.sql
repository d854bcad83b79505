-- Table version 4: the ids of once requests get a table. Earlier releases of Casty can't use the tables afterward.
-- This file is one atomic and idempotent statement. It needs version 3, and is independent of version 2.
DO '
DECLARE
    item record;
    old_lock_timeout text := current_setting(''lock_timeout'');
BEGIN
    IF EXISTS (SELECT FROM casty_version WHERE version = 4) THEN
        RETURN;
    ELSIF NOT EXISTS (SELECT FROM casty_version WHERE version = 3) THEN
        RAISE EXCEPTION ''table version 4 needs version 3, so apply the script for that version first'';
    END IF;

    -- Revokes the lease of a process of an earlier release that has been silent for a minute, and fails if there is a
    -- live one. Releases that support version 4 identify themselves with a UUID that is not of the standard variant.
    FOR item IN
        SELECT id, name, seen_at FROM casty_writer
        WHERE substr(CAST(holder AS text), 20, 1) IN (''8'', ''9'', ''a'', ''b'') FOR UPDATE
    LOOP
        IF (item.seen_at < now() - interval ''1 minute'') IS NOT TRUE THEN
            RAISE EXCEPTION ''% runs an earlier release of Casty, and must be stopped first'', item.name;
        END IF;
        UPDATE casty_writer SET holder = NULL, session = session + 1 WHERE id = item.id;
    END LOOP;

    -- Waiting for this lock blocks no writer, and cancels an autovacuum.
    LOCK TABLE casty_entry IN SHARE UPDATE EXCLUSIVE MODE;

    IF EXISTS (SELECT FROM pg_class r, pg_class e WHERE r.oid = to_regclass(''casty_request'')
            AND e.oid = CAST(''casty_entry'' AS regclass) AND r.relnamespace = e.relnamespace) THEN
        RAISE EXCEPTION ''the table % exists already. If the restore of an older dump has left it behind, drop it'',
            ''casty_request'';
    END IF;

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
        FROM pg_class, aclexplode(coalesce(relacl, acldefault(''r'', relowner)))
        WHERE oid = CAST(''casty_entry'' AS regclass)
    LOOP
        EXECUTE format(''GRANT %s ON %s TO %s'', item.privilege_type, ''casty_request'', item.name);
    END LOOP;
    BEGIN
        EXECUTE format(''ALTER TABLE %s OWNER TO %s'', ''casty_request'',
            (SELECT CAST(relowner AS regrole) FROM pg_class WHERE oid = CAST(''casty_entry'' AS regclass)));
    EXCEPTION WHEN insufficient_privilege THEN
        NULL; -- That role may not create tables here. It has the grants anyway.
    END;

    -- An earlier release checks the version only at startup, and would handle a request again whose id is in the new
    -- table. Each of its statements that reads or writes a state uses this column, so they all fail from now on, even in
    -- a process that resumes after a pause. All writers queue behind this lock, so it must give up quickly.
    PERFORM set_config(''lock_timeout'', ''250ms'', true);
    ALTER TABLE casty_entry RENAME COLUMN piece_count TO piece_total;
    PERFORM set_config(''lock_timeout'', old_lock_timeout, true);

    INSERT INTO casty_version (version) VALUES (4);
END
';
