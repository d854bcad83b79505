package dev.casty.runtime.storage.file.segment;

import dev.casty.journal.Entry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the binary format of the records in a segment.
 *
 * <pre>
 *  body length    int
 *  CRC            int   CRC32C of the segment number, the offset, the other three ints and the body
 *  previous CRC   int   the CRC of the previous record or of the segment header, so records form a chain
 *  batch          int   the offset of the first record that was synced together with this one
 *  body                 the kind and, for an entry: sequence (long), key length (short), key, payload
 * </pre>
 *
 * <p>A large entry is split into several records. Each holds the index of its piece (an int, starting at 0) before its
 * part of the payload. The entry takes effect when its last piece is present.
 *
 * <p>Because the CRC covers the location, a record is not valid anywhere else, such as in another segment or inside
 * another record's payload.
 */
public final class RecordFormat {
    public static final int HEADER_BYTES = 4 * Integer.BYTES;

    /** A control record: this segment ends here, and another follows. */
    public static final byte SEAL = 1;
    /** A control record: the journal was closed cleanly here. */
    public static final byte CLOSE = 2;

    /** A control record: all segments up to a given number are obsolete. */
    static final byte DROP = 3;

    /** The base kind of an entry record, to which the index in {@code KINDS} is added. */
    private static final byte ENTRY = 16;

    private static final List<Entry.Kind> KINDS = List.of(Entry.Kind.CHANGE, Entry.Kind.SNAPSHOT, Entry.Kind.DELETION);
    /** Added to the kind for every piece but the last. */
    private static final byte PIECE = 4;
    /** Added to the kind for the last piece. */
    private static final byte LAST_PIECE = 8;

    private static final int ENTRY_BYTES = 1 + Long.BYTES + Short.BYTES;
    private static final int LOCATION_BYTES = Long.BYTES + Integer.BYTES;

    private RecordFormat() {}

    /** The size of a seal or close record. */
    public static final int CONTROL_BYTES = HEADER_BYTES + 1;

    /** The size of a drop record. */
    public static final int DROP_BYTES = CONTROL_BYTES + Long.BYTES;

    /** Returns the size of a record that holds a complete entry. */
    public static long bytes(byte[] key, byte[] payload) {
        return (long) HEADER_BYTES + ENTRY_BYTES + key.length + payload.length;
    }

    /** Returns the size of a piece's record, excluding its payload. */
    public static int pieceOverheadBytes(int keyBytes) {
        return HEADER_BYTES + ENTRY_BYTES + keyBytes + Integer.BYTES;
    }

    /** Returns whether the body is a well-formed entry or piece. Sequence numbers start at 1. */
    public static boolean isEntry(ByteBuffer body) {
        int code = code(body);
        return code >= 0
                && code < LAST_PIECE + PIECE
                && (code & (PIECE - 1)) < KINDS.size()
                && body.remaining() >= ENTRY_BYTES
                && body.remaining() >= payloadAt(body)
                && sequence(body) > 0
                && sequence(body) < Long.MAX_VALUE;
    }

    /** Returns the kind byte relative to {@link #ENTRY}. */
    private static int code(ByteBuffer body) {
        return body.get(body.position()) - ENTRY;
    }

    public static Entry.Kind kind(ByteBuffer body) {
        return KINDS.get(code(body) & (PIECE - 1));
    }

    /** Returns whether this record completes its entry. */
    static boolean isLast(ByteBuffer body) {
        return (code(body) & PIECE) == 0;
    }

    /** Returns the index of the piece, or 0 if the record holds a complete entry. */
    static int piece(ByteBuffer body) {
        return code(body) < PIECE ? 0 : body.getInt(body.position() + payloadAt(body) - Integer.BYTES);
    }

    private static int payloadAt(ByteBuffer body) {
        int key = body.getShort(body.position() + 1 + Long.BYTES) & 0xffff;
        return ENTRY_BYTES + key + (code(body) < PIECE ? 0 : Integer.BYTES);
    }

    public static long sequence(ByteBuffer body) {
        return body.getLong(body.position() + 1);
    }

    public static String key(ByteBuffer body) {
        return new String(keyBytes(body), StandardCharsets.UTF_8);
    }

    public static byte[] keyBytes(ByteBuffer body) {
        var bytes = new byte[body.getShort(body.position() + 1 + Long.BYTES) & 0xffff];
        body.get(body.position() + ENTRY_BYTES, bytes);
        return bytes;
    }

    /** Returns this record's part of the payload. */
    public static ByteBuffer payload(ByteBuffer body) {
        int start = payloadAt(body);
        return body.slice(body.position() + start, body.remaining() - start);
    }

    /** Assembles entries from the record bodies of their pieces, omitting deletions. */
    public static List<Entry> readEntries(
            List<List<RecordPosition>> positions, Function<RecordPosition, ByteBuffer> bodies) {
        var entries = new ArrayList<Entry>(positions.size());
        for (var pieces : positions) {
            var kind = pieces.getFirst().kind();
            if (kind != Entry.Kind.DELETION) {
                var payloads = pieces.stream().map(each -> payload(bodies.apply(each)));
                entries.add(new Entry(kind, join(payloads.toList())));
            }
        }
        return entries;
    }

    /** Concatenates the pieces of a payload. */
    public static byte[] join(List<ByteBuffer> pieces) {
        var joined = ByteBuffer.allocate(
                pieces.stream().mapToInt(ByteBuffer::remaining).sum());
        pieces.forEach(each -> joined.put(each.duplicate()));
        return joined.array();
    }

    /** Writes an entry's body, leaving space for the header. */
    public static void putEntry(ByteBuffer out, Entry.Kind kind, long sequence, byte[] key, byte[] payload) {
        putKey(out, KINDS.indexOf(kind), sequence, key);
        out.put(payload);
    }

    /** Writes the next {@code length} bytes of a payload as a piece, leaving space for the header. */
    public static void putPiece(
            ByteBuffer out, Entry.Kind kind, long sequence, byte[] key, int piece, ByteBuffer payload, int length) {
        putKey(out, KINDS.indexOf(kind) + (length == payload.remaining() ? LAST_PIECE : PIECE), sequence, key);
        out.putInt(piece);
        out.put(payload.slice(payload.position(), length));
        payload.position(payload.position() + length);
    }

    private static void putKey(ByteBuffer out, int code, long sequence, byte[] key) {
        out.position(out.position() + HEADER_BYTES);
        out.put((byte) (ENTRY + code));
        out.putLong(sequence);
        out.putShort((short) key.length);
        out.put(key);
    }

    /** Writes a copy of a record's body, leaving space for the header. */
    public static void putCopy(ByteBuffer out, ByteBuffer body) {
        out.position(out.position() + HEADER_BYTES);
        out.put(body);
    }

    /** Writes a control record's body, leaving space for the header. */
    public static void putControl(ByteBuffer out, byte kind) {
        out.position(out.position() + HEADER_BYTES);
        out.put(kind);
    }

    /** Writes a drop record's body, leaving space for the header. */
    public static void putDrop(ByteBuffer out, long segment) {
        putControl(out, DROP);
        out.putLong(segment);
    }

    /** Returns the segment number in a drop record. */
    public static long dropped(ByteBuffer body) {
        return body.getLong(body.position() + 1);
    }

    /**
     * Fills in the header of the record that was just written.
     *
     * @param start the record's position in the buffer
     * @return the record's CRC
     */
    public static int putHeader(ByteBuffer out, int start, long segment, int offset, int previousCrc, int batch) {
        int length = out.position() - start - HEADER_BYTES;
        out.putInt(start, length);
        out.putInt(start + 8, previousCrc);
        out.putInt(start + 12, batch);
        int limit = out.limit();
        out.flip().position(start + HEADER_BYTES);
        int crc = crc(segment, offset, length, previousCrc, batch, out);
        out.limit(limit).putInt(start + 4, crc);
        return crc;
    }

    /** Returns the body of the record at this offset of a segment, or null if there is no valid record. */
    static @Nullable ByteBuffer validAt(int at, long segment, ByteBuffer bytes) {
        if (!fitsAt(at, bytes) || !isPlausibleAt(at, bytes)) {
            return null;
        }
        int length = bytes.getInt(at);
        var record = bytes.slice(at, HEADER_BYTES + length);
        return crc(segment, at, record) == bytes.getInt(at + 4) ? bytes.slice(at + HEADER_BYTES, length) : null;
    }

    /** A cheap filter for searching byte by byte, where computing a CRC for every plausible length would take hours. */
    private static boolean isPlausibleAt(int at, ByteBuffer bytes) {
        int batch = bytes.getInt(at + 12);
        return batch >= Segment.HEADER_BYTES && batch <= at && bytes.get(at + HEADER_BYTES) != 0;
    }

    /** Returns whether a header at this offset has a length that fits into the segment. */
    public static boolean fitsAt(int at, ByteBuffer bytes) {
        return at + CONTROL_BYTES <= bytes.limit()
                && bytes.getInt(at) > 0
                && bytes.getInt(at) <= bytes.limit() - at - HEADER_BYTES;
    }

    /** Computes the CRC that a record must have at this location, ignoring the CRC stored in it. */
    public static int crc(long segment, int offset, ByteBuffer record) {
        var body = record.slice(HEADER_BYTES, record.limit() - HEADER_BYTES);
        return crc(segment, offset, record.getInt(0), record.getInt(8), record.getInt(12), body);
    }

    private static int crc(long segment, int offset, int length, int previousCrc, int batch, ByteBuffer body) {
        var crc = new CRC32C();
        var prefix = ByteBuffer.allocate(LOCATION_BYTES + 3 * Integer.BYTES);
        prefix.putLong(segment)
                .putInt(offset)
                .putInt(length)
                .putInt(previousCrc)
                .putInt(batch);
        crc.update(prefix.array());
        crc.update(body);
        return (int) crc.getValue();
    }
}
