package dev.casty.postgres.database;

import dev.casty.journal.JournalException;
import java.sql.SQLException;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Checks at startup that the database can store any text. */
public final class EncodingCheck {
    /** SQL_ASCII passes the driver's UTF-8 through unchanged. */
    private static final Set<String> SUPPORTED = Set.of("UTF8", "SQL_ASCII");

    private static final String ADVICE = "Create the database with ENCODING 'UTF8'";

    private EncodingCheck() {}

    /**
     * Refuses another encoding if the program has views, which could never become complete in it.
     * Otherwise it warns, because actors work as long as their keys fit the encoding.
     *
     * @throws JournalException if the encoding is refused
     */
    public static void run(DatabaseConnection connection, boolean hasViews) throws SQLException {
        var encoding = connection.queryOne("SELECT current_setting('server_encoding')", row -> row.getString(1));
        if (SUPPORTED.contains(encoding)) {
            return;
        } else if (hasViews) {
            throw new JournalException(
                    "the database of the journal " + connection.tables().describe() + " has the encoding " + encoding
                            + ", which can't store the text of every view. " + ADVICE);
        }
        LoggerFactory.getLogger(EncodingCheck.class)
                .warn(
                        "The database has the encoding {}, so actors fail if their key has a character outside of it."
                                + " {}",
                        encoding,
                        ADVICE);
    }
}
