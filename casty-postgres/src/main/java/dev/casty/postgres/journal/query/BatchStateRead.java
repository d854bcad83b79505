package dev.casty.postgres.journal.query;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.journal.batch.PayloadChunks;
import dev.casty.postgres.journal.batch.Payloads;
import java.io.ByteArrayOutputStream;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads the states of several keys with one statement, plus further statements for large payloads. */
public final class BatchStateRead {
    private static final int PIECES = 8;
    /** A larger state is read on its own, to bound the memory of a batch. */
    private static final int SMALL_BYTES = 64 << 10;

    /** The offset makes the planner look up each actor's entries, even if the table was small when it made the plan. */
    private static final String READ = """
        SELECT a.key, a.sequence, e.* FROM {actor} a LEFT JOIN LATERAL (
            SELECT sequence, pieces, snapshot, entries, CASE WHEN octet_length(payload) <= ? THEN payload END
            FROM {entry} WHERE key = a.key AND piece = 0 OFFSET 0) e ON true
        WHERE a.key = ANY (?::text[])
        """;

    private static final String READ_PIECES =
            "SELECT payload FROM {entry} WHERE key = ? AND sequence = ? AND piece BETWEEN ? AND ? ORDER BY piece";

    private final DatabaseConnection connection;
    private final List<String> keys;
    private final Map<String, Long> sequences = new HashMap<>();
    private final Set<String> large = new HashSet<>();
    private final Map<String, TreeMap<Long, Row>> rows = new HashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Row(String key, long sequence, int pieces, boolean snapshot, int entries, byte[] payload) {}

    public BatchStateRead(DatabaseConnection connection, List<String> keys) {
        this.connection = connection;
        this.keys = keys;
    }

    /** Returns the states in the order of the keys. */
    public List<Stored> execute() throws SQLException {
        var names = keys.toArray(String[]::new);
        connection.query(READ, this::collectRow, keys.size() == 1 ? Integer.MAX_VALUE : SMALL_BYTES, names);
        var states = new ArrayList<Stored>(keys.size());
        for (var key : keys) {
            states.add(
                    large.contains(key)
                            ? new BatchStateRead(connection, List.of(key))
                                    .execute()
                                    .getFirst()
                            : new Stored(sequences.getOrDefault(key, 0L), entries(key)));
        }
        return states;
    }

    private String collectRow(ResultSet found) throws SQLException {
        var key = found.getString(1);
        sequences.put(key, found.getLong(2));
        long sequence = found.getLong(3);
        int entries = found.getInt(6);
        var payload = found.getBytes(7);
        if (entries > 0 && payload == null) {
            large.add(key);
        } else if (entries > 0) {
            var row = new Row(key, sequence, found.getInt(4), found.getBoolean(5), entries, payload);
            rows.computeIfAbsent(key, unused -> new TreeMap<>()).put(sequence, row);
        }
        return key;
    }

    private List<Entry> entries(String key) throws SQLException {
        var entries = new ArrayList<Entry>();
        for (var row : rows.getOrDefault(key, new TreeMap<>()).values()) {
            var payloads = Payloads.split(key, row.entries, fullPayload(row));
            for (int i = 0; i < payloads.size(); i++) {
                var kind = i == 0 && row.snapshot ? Entry.Kind.SNAPSHOT : Entry.Kind.CHANGE;
                entries.add(new Entry(kind, payloads.get(i)));
            }
        }
        return entries;
    }

    private byte[] fullPayload(Row row) throws SQLException {
        if (row.pieces == 1) {
            return row.payload;
        }
        var all = new ByteArrayOutputStream(Math.multiplyExact(row.pieces, PayloadChunks.BYTES));
        all.writeBytes(row.payload);
        int next = 1;
        while (next < row.pieces) {
            next += append(row, next, all);
        }
        return all.toByteArray();
    }

    private int append(Row row, int from, ByteArrayOutputStream all) throws SQLException {
        var pieces = connection.query(
                READ_PIECES, found -> found.getBytes(1), row.key, row.sequence, from, from + PIECES - 1);
        pieces.forEach(all::writeBytes);
        int count = pieces.size();
        if (count == 0) {
            throw new JournalException("entry " + row.sequence + " of " + row.key + " is damaged: piece " + from
                    + " of " + row.pieces + " is missing. If another node has just replaced it, retry");
        }
        return count;
    }
}
