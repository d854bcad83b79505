package dev.casty.postgres.migration;

import dev.casty.postgres.database.SqlFiles;
import dev.casty.postgres.database.TableVersion;
import dev.casty.postgres.database.Tables;

/**
 * The DDL of the journal's tables, with the configured names.
 *
 * <p>A released file must never change or move, because migration tools have stored its checksum. That is also why the
 * jar has {@code db/casty-upgrade} and {@code db/casty-version-4}, which {@link #UPGRADE} makes unnecessary.
 */
public record Scripts(Tables tables) {
    /**
     * Creates all tables. It is a Flyway callback, because a version or a baseline would compete with the application's
     * own, and a repeatable migration would run after those that refer to the tables.
     */
    static final String NEW_TABLES = "db/casty-tables/beforeMigrate__casty_tables.sql";

    /**
     * Upgrades tables of any version. It is a Flyway callback, because a new version would be out of order in the
     * application's history. The build also copies it to {@code db/casty-postgres}.
     */
    static final String UPGRADE = "db/casty-tables/afterMigrate__casty_upgrade.sql";

    /** Creates the tables of version 1. */
    public static final String ACTORS = "db/casty-postgres/V0.1__casty_actors.sql";

    /** Adds the optional table of queryable states. */
    public static final String STATES = "db/casty-postgres/V0.2__casty_states.sql";

    /** In its own folder, so that it reaches only the migration histories of applications that use the outbox. */
    public static final String OUTBOX = "db/casty-outbox/R__casty_outbox.sql";

    /** Returns idempotent statements that create the schema, and create or upgrade all tables. */
    public String all() {
        return (tables.schema().isEmpty() ? "" : createSchema()) + from(0);
    }

    /** Returns idempotent statements that add what any program may need to tables of a version, or 0 for none. */
    public String from(int version) {
        if (version < 0 || version > TableVersion.CURRENT) {
            throw new IllegalArgumentException(
                    "version must be from 0 to " + TableVersion.CURRENT + ", but was " + version);
        }
        return (version == 0 ? read(NEW_TABLES) : "")
                + (version < TableVersion.CURRENT ? upgrade() : "")
                + (version < TableVersion.STATES ? addStatesUnlessPresent() : "");
    }

    /** Returns the idempotent statement that upgrades existing tables. */
    public String upgrade() {
        return read(UPGRADE);
    }

    String createSchema() {
        return "CREATE SCHEMA IF NOT EXISTS " + Tables.quote(tables.schema()) + ";\n";
    }

    private String addStatesUnlessPresent() {
        return SqlFiles.block("BEGIN\nIF NOT EXISTS (SELECT FROM " + tables.name("version") + " WHERE version = "
                + TableVersion.STATES + ") THEN\n" + read(STATES).indent(4) + "END IF;\nEND\n");
    }

    /** Returns one of the files above. */
    public String read(String file) {
        return new SqlFiles(tables).read(file);
    }
}
