package dev.casty.postgres.journal.query;

import dev.casty.journal.JournalException;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Piggyback;
import dev.casty.postgres.journal.batch.PayloadChunks;
import java.io.ByteArrayOutputStream;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the states of as many keys as fit into a batch with one statement, plus further ones for large payloads. */
public final class BatchStateRead implements Piggyback {
    /** The size of a batch of more than one state. The driver may need twice as much while it decodes the rows. */
    private static final long MAX_BYTES = 2 << 20;

    /** The memory overhead of a row, excluding its payload. */
    private static final int ROW_BYTES = 200;

    private static final int PIECES = 2;

    /**
     * The result ends with the first row that exceeds the limit, which has no payload. The offsets make the planner
     * look up each actor and its entries, even if the tables were small when it made the plan. A key without an actor's
     * row is looked up too, because entries would show that the row was lost.
     *
     * <p>A tail is read as the last row of its actor. If it is the whole state, there are no others to look up.
     */
    private static final String READ = """
        SELECT place, last, sequence, pieces, snapshot, entries, CASE WHEN total <= ? THEN payload END, total > ?,
            is_live, has_broken_tail
        FROM (
            SELECT k.place, a.sequence AS last, a.sequence IS NOT NULL AND a.deleted_at IS NULL AS is_live,
                (a.tail IS NULL) <> (a.tail_entries IS NULL) OR a.tail IS NULL AND a.tail_snapshot IS NOT NULL
                    AS has_broken_tail,
                e.*, sum(e.bytes) OVER (ORDER BY k.place ROWS UNBOUNDED PRECEDING) AS total
            FROM unnest(?::text[]) WITH ORDINALITY AS k (key, place)
            LEFT JOIN LATERAL (SELECT * FROM {actor} WHERE key = k.key OFFSET 0) a ON true
            LEFT JOIN LATERAL (
                SELECT *, octet_length(payload)::bigint * greatest(pieces, 1) + %s AS bytes FROM (
                    SELECT sequence, piece_total AS pieces, snapshot, entries, payload
                    FROM {entry} WHERE key = k.key AND piece = 0 AND a.tail_snapshot IS NULL
                    UNION ALL SELECT a.sequence, 1, a.tail_snapshot, a.tail_entries, a.tail WHERE a.tail IS NOT NULL
                ) stored OFFSET 0) e ON true) sized
        WHERE coalesce(total, 0) - coalesce(bytes, 0) <= ?
        """.formatted(ROW_BYTES);

    private static final String READ_PIECES =
            "SELECT piece, payload FROM {entry} WHERE key = ? AND sequence = ? AND piece BETWEEN ? AND ? ORDER BY"
                    + " piece";

    private final List<String> keys;
    private final long maxBytes;
    private final List<KeyRows> rows;

    /** The number of leading keys whose rows are all in the result; 0 until there is a result. */
    private int complete;

    BatchStateRead(List<String> keys, long maxBytes) {
        this.keys = keys;
        this.maxBytes = maxBytes;
        rows = keys.stream().map(KeyRows::new).toList();
    }

    /** Returns the state of one key, whatever its size. */
    public static CheckedState one(DatabaseConnection connection, String key) throws SQLException {
        return read(connection, List.of(key), Long.MAX_VALUE, List.of()).getFirst();
    }

    /** Returns the states of the first keys, in their order: as many as fit into a batch, but at least one. */
    public static List<CheckedState> leading(DatabaseConnection connection, List<String> keys) throws SQLException {
        return leading(connection, keys, List.of());
    }

    /** Like the other method, and runs further queries in the same round trip. */
    static List<CheckedState> leading(DatabaseConnection connection, List<String> keys, List<Piggyback> others)
            throws SQLException {
        var states = read(connection, keys, keys.size() == 1 ? Long.MAX_VALUE : MAX_BYTES, others);
        return states.isEmpty() ? List.of(one(connection, keys.getFirst())) : states;
    }

    private static List<CheckedState> read(
            DatabaseConnection connection, List<String> keys, long maxBytes, List<Piggyback> others)
            throws SQLException {
        var read = new BatchStateRead(keys, maxBytes);
        connection.query(Stream.concat(Stream.of(read), others.stream()).toList());
        var states = new ArrayList<CheckedState>(read.complete);
        for (var each : read.rows.subList(0, read.complete)) {
            for (var row = each.rows().listIterator(); row.hasNext(); ) {
                row.set(withAllPieces(connection, each.key(), row.next()));
            }
            var state = each.check();
            states.add(state.gap() == 0 ? state : state.withAtMostSkipped(SkipLimit.of(connection, each.key())));
        }
        return states;
    }

    @Override
    public String sql() {
        return READ;
    }

    @Override
    public List<Object> parameters() {
        return List.of(maxBytes, maxBytes, keys.toArray(String[]::new), maxBytes);
    }

    @Override
    public void accept(ResultSet found) throws SQLException {
        rows.forEach(each -> each.rows().clear()); // a statement may be repeated
        int firstCutOff = keys.size();
        while (found.next()) {
            int index = found.getInt(1) - 1;
            rows.get(index).setActor(found.getLong(2), found.getBoolean(9), found.getBoolean(10));
            if (found.getBoolean(8)) {
                firstCutOff = Math.min(firstCutOff, index);
            } else if (found.getInt(6) > 0) {
                rows.get(index).rows().add(row(found));
            }
        }
        complete = firstCutOff;
    }

    private static StateRow row(ResultSet found) throws SQLException {
        return new StateRow(found.getLong(3), found.getInt(4), found.getBoolean(5), found.getInt(6), found.getBytes(7));
    }

    /** Returns the number of leading keys whose states are in the result. */
    int completeStates() {
        return complete;
    }

    /** Returns the state at an index. With a limit below the size of a piece, no further statement is needed first. */
    CheckedState state(int index) {
        return rows.get(index).check();
    }

    private static StateRow withAllPieces(DatabaseConnection connection, String key, StateRow row) throws SQLException {
        if (row.pieces() == 1) {
            return row;
        }
        var all = new ByteArrayOutputStream(Math.multiplyExact(row.pieces(), PayloadChunks.BYTES));
        all.writeBytes(row.payload());
        int next = 1;
        while (next < row.pieces()) {
            next += append(connection, key, row, next, all);
        }
        return new StateRow(row.sequence(), 1, row.snapshot(), row.entries(), all.toByteArray());
    }

    private static int append(
            DatabaseConnection connection, String key, StateRow row, int from, ByteArrayOutputStream all)
            throws SQLException {
        var pieces = connection.query(
                READ_PIECES,
                found -> Map.entry(found.getInt(1), found.getBytes(2)),
                key,
                row.sequence(),
                from,
                from + PIECES - 1);
        if (pieces.isEmpty() || pieces.getFirst().getKey() != from) {
            throw new JournalException("entry " + row.sequence() + " of " + key + " is damaged: piece " + from + " of "
                    + row.pieces() + " is missing. If another node has just replaced it, retry");
        }
        pieces.forEach(each -> all.writeBytes(each.getValue()));
        return pieces.size();
    }
}
