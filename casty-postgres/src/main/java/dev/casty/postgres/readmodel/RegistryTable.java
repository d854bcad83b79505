package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SchemaLock;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.SqlFiles;
import java.sql.SQLException;

/** The table {@code casty_view} for a program without views, which uses it if it can but runs without it. */
final class RegistryTable {
    private static final String SCRIPT = "db/casty-views/R__casty_views.sql";
    private static final String PRIVILEGES = """
        SELECT has_table_privilege(t, 'SELECT') AND has_table_privilege(t, 'INSERT') AND has_table_privilege(t, 'UPDATE')
        FROM to_regclass(?) t WHERE t IS NOT NULL
        """;

    /** Whether the journal's user can use the table. */
    enum Access {
        MISSING,
        DENIED,
        GRANTED
    }

    private RegistryTable() {}

    static Access access(DatabaseConnection connection) throws SQLException {
        return connection
                .queryFirst(
                        PRIVILEGES,
                        row -> row.getBoolean(1) ? Access.GRANTED : Access.DENIED,
                        connection.tables().name("view"))
                .orElse(Access.MISSING);
    }

    /** Creates the table unless it exists, and returns false if the user may not do that. */
    static boolean create(DatabaseConnection connection) throws SQLException {
        try {
            return SchemaLock.withRetries(connection, SchemaLock.MAX_WAIT, () -> {
                connection.execute(new SqlFiles(connection.tables()).read(SCRIPT));
                return true;
            });
        } catch (SQLException e) {
            if (SqlErrorKind.isPermissionDenied(e)) {
                return false;
            }
            throw e;
        }
    }
}
