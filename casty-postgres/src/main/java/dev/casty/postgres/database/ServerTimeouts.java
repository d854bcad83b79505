package dev.casty.postgres.database;

import java.sql.SQLException;
import java.util.List;

/** Lifts the server's timeouts for a statement that can't run in a transaction, such as a concurrent index build. */
public final class ServerTimeouts {
    private static final String IN_FORCE = """
        SELECT coalesce(string_agg(format('SET %s = %s;', name, setting), ''), '')
        FROM pg_settings WHERE name IN ('statement_timeout', 'lock_timeout', 'transaction_timeout') AND setting <> '0'
        """;

    private ServerTimeouts() {}

    /**
     * Runs statements one at a time without a timeout on the server, and restores the session's timeouts afterward.
     * Behind a pooler the session belongs to other clients too, so its timeouts stay.
     */
    public static void runWithout(DatabaseConnection connection, List<String> statements) throws SQLException {
        var restore = connection.backend().pid() == 0 ? "" : connection.queryOutsideTransaction(IN_FORCE);
        connection.execute(restore.replaceAll("= \\d+", "= 0"));
        try {
            for (var each : statements) {
                connection.execute(each);
            }
        } finally {
            connection.execute(restore);
        }
    }
}
