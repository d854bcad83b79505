package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.Arrays;

/** Splits large payloads over several rows. */
public final class PayloadChunks {
    /** A larger value would take several times its size in the memory of both the driver and the server. */
    public static final int BYTES = 1 << 20;

    private static final String WRITE = "INSERT INTO {entry} (key, sequence, piece, payload) VALUES (?, ?, ?, ?)";

    private PayloadChunks() {}

    /** Returns the number of rows that a payload takes. */
    static int count(byte[] payload) {
        return Math.max(1, Math.ceilDiv(payload.length, BYTES));
    }

    static byte[] piece(byte[] payload, int number) {
        return payload.length <= BYTES
                ? payload
                : Arrays.copyOfRange(payload, number * BYTES, (int) Math.min((number + 1L) * BYTES, payload.length));
    }

    /** Writes all pieces but the first. Must run in the transaction that has written the first. */
    static void writeRest(DatabaseConnection connection, EntryRun run, byte[] payload) throws SQLException {
        for (int number = 1; number < count(payload); number++) {
            connection.update(WRITE, run.key(), run.sequence(), number, piece(payload, number));
        }
    }
}
