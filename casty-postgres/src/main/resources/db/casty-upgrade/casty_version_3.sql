-- Table version 3: a change of an actor writes one row. Earlier releases of Casty can't use the tables afterward.
-- Run this file in one transaction. It needs version 1, and is independent of version 2.

-- Revokes the lease of an earlier release's process that has been silent for a minute, and fails if there is a live one.
-- Releases that support version 3 identify themselves with a UUID of version 8.
UPDATE casty_writer SET holder = NULL, session = session + CAST(
    CASE WHEN seen_at < now() - interval '1 minute' THEN '1'
        ELSE concat(name, ' runs an earlier release of Casty, and must be stopped first') END AS bigint)
WHERE substr(CAST(holder AS text), 15, 1) <> '8';

-- Rows now grow in place. Waiting for this lock blocks no writer, and cancels an autovacuum.
ALTER TABLE casty_actor SET (fillfactor = 60);

-- All writers queue behind the next two statements while they wait for their locks, so they must give up quickly.
SET LOCAL lock_timeout = '250ms';

-- A state consists of its rows in the table of entries, followed by its tail.
ALTER TABLE casty_actor
    -- The newest entries, or null. If there are several, each is preceded by its length in 4 bytes.
    ADD COLUMN tail bytea,
    ADD COLUMN tail_entries integer,
    -- Null unless the tail is the whole state. In that case, whether its first entry is a snapshot.
    ADD COLUMN tail_snapshot boolean;

-- An earlier release checks the version only at startup, and would overlook a tail. Each of its statements that reads or
-- writes a state uses this column, so they all fail from now on, even in a process that resumes after a pause.
ALTER TABLE casty_entry RENAME COLUMN pieces TO piece_count;

SET LOCAL lock_timeout = DEFAULT;

INSERT INTO casty_version (version) VALUES (3);
