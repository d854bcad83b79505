package dev.casty.postgres.outbox;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The index on receiver and position, which an existing table may lack. The outbox also works without it. */
public final class ReceiverIndex {
    private static final Logger LOG = LoggerFactory.getLogger(ReceiverIndex.class);

    private static final String DEFINITION = "{outbox_receiver} ON {outbox} (receiver, position)";

    /** Creating an index blocks the application's inserts, and so does waiting for the lock. */
    private static final String TIME_LIMIT = "SET LOCAL statement_timeout = '2s'";

    /** A concurrent creation that has failed leaves an invalid index. */
    private static final String COUNT =
            "SELECT count(*) FROM pg_index WHERE indexrelid = to_regclass(?) AND indisvalid";

    private ReceiverIndex() {}

    static boolean exists(DatabaseConnection connection) throws SQLException {
        return connection.queryLong(COUNT, connection.tables().name("outbox_receiver")) > 0;
    }

    /** Creates the index if that is allowed and quick, and otherwise logs how to create it. */
    public static void createIfMissing(DatabaseConnection connection, boolean migrates) throws SQLException {
        if (exists(connection)) {
            return;
        }
        var obstacle = migrates ? tryToCreate(connection) : "automatic migration is turned off";
        if (!exists(connection)) {
            var tables = connection.tables();
            LOG.warn(
                    "The outbox {} lacks an index, so a large backlog for one receiver delays the others. It wasn't"
                            + " created: {}. Run {}",
                    tables.name("outbox"),
                    obstacle,
                    tables.expand("CREATE INDEX " + DEFINITION).replaceFirst("INDEX", "INDEX CONCURRENTLY"));
        }
    }

    /** Returns the reason to report if the index is still missing afterwards. */
    private static String tryToCreate(DatabaseConnection connection) {
        try {
            return connection.inTransaction(() -> {
                connection.execute(TIME_LIMIT);
                connection.execute(connection.tables().expand("CREATE INDEX IF NOT EXISTS " + DEFINITION));
                return "an invalid index has its name, and must be dropped first";
            });
        } catch (SQLException e) {
            return SqlErrorKind.describe(e);
        }
    }
}
