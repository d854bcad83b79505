-- What is known about the completeness of each view. This script is idempotent and independent of the table version.
-- The tables of the rows depend on the program; PostgresJournal.readModelScript() has their statements.
CREATE TABLE IF NOT EXISTS casty_view (
    name text COLLATE "C" NOT NULL,
    -- The rows themselves (an empty string), one of their columns, or one version of the view.
    part text COLLATE "C" NOT NULL,
    -- The lease holders whose program writes this part.
    writers uuid[] NOT NULL,
    -- When one of them last looked for other processes.
    checked_at timestamptz NOT NULL DEFAULT now(),
    -- Changes since this time may be missing. Null if the part is complete.
    stale_since timestamptz DEFAULT '-infinity',
    -- Increases whenever a process that doesn't write this part may have run.
    epoch bigint NOT NULL DEFAULT 0,
    -- The lease holder that backfills the view, in the row with the empty part.
    filler uuid,
    PRIMARY KEY (name, part)
) WITH (fillfactor = 20);
