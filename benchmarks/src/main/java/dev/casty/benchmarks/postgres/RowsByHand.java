package dev.casty.benchmarks.postgres;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;

/** The baseline without actors: writes the journal's rows over JDBC, in batches of one statement and transaction. */
final class RowsByHand implements AutoCloseable {
    /** The approximate size of the payload that the journal writes for a change of {@link Till}. */
    private static final int PAYLOAD_BYTES = 30;

    private static final String WRITE = """
        WITH given AS (SELECT * FROM unnest(?::text[], ?::bigint[], ?::bytea[]) AS g (key, sequence, payload)),
        actor AS (
            INSERT INTO hand_actor (key, sequence, changed_at) SELECT key, sequence, now() FROM given
            ON CONFLICT (key) DO UPDATE SET sequence = excluded.sequence, changed_at = excluded.changed_at)
        INSERT INTO hand_entry (key, sequence, piece, piece_total, snapshot, entries, payload)
        SELECT key, sequence, 0, 1, false, 1, payload FROM given
        """;

    private final Connection connection;
    private final PreparedStatement write;
    private final String[] keys;
    private final byte[][] payloads;
    private final long[] sequences;

    /** Creates a writer that writes {@code rows} rows per statement. */
    RowsByHand(String url, int rows) throws SQLException {
        connection = DriverManager.getConnection(url);
        write = connection.prepareStatement(WRITE);
        keys = new String[rows];
        Arrays.setAll(keys, each -> "/" + rows + "/till-" + each);
        payloads = new byte[rows][PAYLOAD_BYTES];
        sequences = new long[rows];
    }

    void write(int changes) throws SQLException {
        for (int done = 0; done < changes; done += keys.length) {
            for (int i = 0; i < sequences.length; i++) {
                sequences[i]++;
            }
            write.setObject(1, keys);
            write.setObject(2, sequences);
            write.setObject(3, payloads);
            write.executeUpdate();
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
