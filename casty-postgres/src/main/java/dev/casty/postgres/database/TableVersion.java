package dev.casty.postgres.database;

import java.sql.SQLException;

/** Reads the table of versions. The journal works only on tables of the {@link #CURRENT} version. */
public final class TableVersion {
    public static final int CURRENT = 4;

    /** Stands for the optional table of queryable states, which later versions neither need nor imply. */
    public static final int STATES = 2;

    /** Versions from this number on only add something, and don't affect a program that doesn't know them. */
    private static final int ADDITIONS = 1000;

    /** Unlike {@code to_regclass}, this sees a table that was created while the transaction waited for a lock. */
    private static final String COUNT_TABLES = """
        SELECT count(*) FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname = ?::name AND c.relname = ?::name
        """;

    private static final String OWNER_AND_DATABASE = """
        SELECT pg_get_userbyid(relowner) || '@HOST/' || current_database() FROM pg_class WHERE oid = to_regclass(?)
        """;

    private TableVersion() {}

    /** Returns the version of the tables, or 0 if there are none. */
    public static int read(DatabaseConnection connection) throws SQLException {
        return exists(connection, "version")
                ? (int) connection.queryLong("SELECT max(version) FROM {version} WHERE version < " + ADDITIONS)
                : 0;
    }

    /** Returns whether existing tables include that of the queryable states. */
    public static boolean hasStates(DatabaseConnection connection) throws SQLException {
        return connection.queryLong("SELECT count(*) FROM {version} WHERE version = " + STATES) > 0;
    }

    /** Returns whether a table exists. Its name has no prefix. */
    public static boolean exists(DatabaseConnection connection, String table) throws SQLException {
        var tables = connection.tables();
        return connection.queryLong(COUNT_TABLES, tables.schema(), tables.prefix() + table) > 0;
    }

    /** Fails if the tables exist and have another version. See {@link SqlErrorKind#isOtherVersion}. */
    public static void requireCurrent(DatabaseConnection connection) throws SQLException {
        int version = read(connection);
        if (version > CURRENT) {
            throw SqlErrorKind.otherVersion("the tables have version " + version + ", but this release of Casty"
                    + " supports only versions up to " + CURRENT + ". Use the release that migrated them, or a newer"
                    + " one");
        } else if (version > 0 && version < CURRENT) {
            throw SqlErrorKind.otherVersion("the tables have version " + version + ", but Casty needs version "
                    + CURRENT + ". To upgrade them, start the application or run " + upgradeCommand(connection));
        }
    }

    /** Returns the command with which the owner upgrades these tables. The server doesn't know its public address. */
    public static String upgradeCommand(DatabaseConnection connection) throws SQLException {
        var tables = connection.tables();
        return "casty-journal upgrade-tables 'postgresql://"
                + connection.queryOne(OWNER_AND_DATABASE, row -> row.getString(1), tables.name("version"))
                + "?schema=" + tables.schema() + "&prefix=" + tables.prefix() + "' --yes";
    }
}
