package dev.casty.runtime.durable.packed;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The records of a {@link PackedTable}, one after the other in a growing array. A record is addressed by its offset, and stays
 * in place when it is marked as removed. Not thread-safe.
 *
 * <pre>
 * flags (1), order (4), expiry (8), hash (8), size of the body | key, number of the shape, bytes, text
 * </pre>
 *
 * <p>Sizes and the number are varints, and the key, the bytes and the text each begin with their size.
 */
final class Records {
    private static final int ORDER = 1;
    private static final int EXPIRY = 5;
    private static final int HASH = 13;
    private static final int HEADER_BYTES = 21;

    private static final int REMOVED = 1;
    private static final int HAS_PAYLOAD = 2;

    /** A class has only a few kinds of messages and replies, so a linear search suffices. */
    private final List<Object> shapes;

    private ByteBuffer array;
    private int end;

    Records() {
        this(new ArrayList<>(1), 0);
    }

    private Records(List<Object> shapes, int capacity) {
        this.shapes = shapes;
        array = ByteBuffer.allocate(capacity);
    }

    /** Returns the offset of the next record to be added. */
    int end() {
        return end;
    }

    int capacity() {
        return array.capacity();
    }

    // ---- writing

    int add(byte[] key, int order, PackedValue value) {
        var text = Texts.encode(value.text());
        int size = bodySize(key, value, text);
        int record = reserve(HEADER_BYTES + varintSize(size) + size);
        array.putInt(record + ORDER, order).position(record + HEADER_BYTES);
        putVarint(size);
        write(record, key, value, text);
        return record;
    }

    /** Gives a record another value with the same expiry time. Returns false if that doesn't fit. */
    boolean tryToOverwrite(int record, byte[] key, PackedValue value) {
        var text = Texts.encode(value.text());
        boolean fits = value.expiresMillis() == expiry(record) && bodySize(key, value, text) <= seekBody(record);
        if (fits) {
            write(record, key, value, text);
        }
        return fits;
    }

    private int bodySize(byte[] key, PackedValue value, byte[] text) {
        return sizeOf(key) + varintSize(numberOf(value.shape())) + sizeOf(value.bytes()) + sizeOf(text);
    }

    private int numberOf(Object shape) {
        int number = shapes.indexOf(shape);
        if (number < 0) {
            shapes.add(shape);
        }
        return number < 0 ? shapes.size() - 1 : number;
    }

    /** The position must be at the record's body. */
    private void write(int record, byte[] key, PackedValue value, byte[] text) {
        array.put(record, (byte) (value.hasPayload() ? HAS_PAYLOAD : 0))
                .putLong(record + EXPIRY, value.expiresMillis())
                .putLong(record + HASH, value.hash());
        putBytes(key);
        putVarint(numberOf(value.shape()));
        putBytes(value.bytes());
        putBytes(text);
    }

    /** Grows by only a quarter, because the unused rest counts toward each record's cost. */
    private int reserve(int size) {
        int record = end;
        end = Math.addExact(end, size);
        if (end > array.capacity()) {
            array = ByteBuffer.wrap(Arrays.copyOf(array.array(), Math.max(end, record + record / 4)));
        }
        return record;
    }

    void setRemoved(int record, boolean isRemoved) {
        int flags = array.get(record);
        array.put(record, (byte) (isRemoved ? flags | REMOVED : flags & ~REMOVED));
    }

    /** Returns a copy without the removed records, and without the space that overwritten ones have left. */
    Records compacted(int capacity) {
        var copy = new Records(shapes, capacity);
        for (int record = 0; record < end; record = next(record)) {
            if (!isRemoved(record)) {
                int size = usedBodySize(record);
                int body = array.position() - size;
                int to = copy.reserve(HEADER_BYTES + varintSize(size) + size);
                copy.array.position(to).put(array.array(), record, HEADER_BYTES);
                copy.putVarint(size);
                copy.array.put(array.array(), body, size);
            }
        }
        return copy;
    }

    // ---- reading

    int next(int record) {
        int size = seekBody(record);
        return array.position() + size;
    }

    boolean isRemoved(int record) {
        return (array.get(record) & REMOVED) != 0;
    }

    boolean hasPayload(int record) {
        return (array.get(record) & HAS_PAYLOAD) != 0;
    }

    int order(int record) {
        return array.getInt(record + ORDER);
    }

    long expiry(int record) {
        return array.getLong(record + EXPIRY);
    }

    /** Returns the size that the record would have after a compaction. */
    int usedSize(int record) {
        int size = usedBodySize(record);
        return HEADER_BYTES + varintSize(size) + size;
    }

    /** Leaves the position at the end of the used part. */
    private int usedBodySize(int record) {
        seekBody(record);
        int body = array.position();
        skipBytes();
        getVarint();
        skipBytes();
        skipBytes();
        return array.position() - body;
    }

    byte[] key(int record) {
        seekBody(record);
        return getBytes();
    }

    boolean hasKey(int record, byte[] key) {
        seekBody(record);
        int size = getVarint();
        return Arrays.equals(array.array(), array.position(), array.position() + size, key, 0, key.length);
    }

    int hashOfKey(int record) {
        seekBody(record);
        int size = getVarint();
        return RecordIndex.hash(array.array(), array.position(), size);
    }

    PackedValue value(int record) {
        seekBody(record);
        skipBytes();
        var shape = shapes.get(getVarint());
        var bytes = getBytes();
        var text = Texts.decode(getBytes());
        return new PackedValue(expiry(record), array.getLong(record + HASH), shape, bytes, text, hasPayload(record));
    }

    // ---- sizes and varints

    /** Moves the position to a record's body, and returns the space that it has. */
    private int seekBody(int record) {
        array.position(record + HEADER_BYTES);
        return getVarint();
    }

    private static int sizeOf(byte[] bytes) {
        return varintSize(bytes.length) + bytes.length;
    }

    private void putBytes(byte[] bytes) {
        putVarint(bytes.length);
        array.put(bytes);
    }

    private byte[] getBytes() {
        var bytes = new byte[getVarint()];
        array.get(bytes);
        return bytes;
    }

    private void skipBytes() {
        int size = getVarint();
        array.position(array.position() + size);
    }

    private static int varintSize(int value) {
        return Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(value | 1), 7);
    }

    private void putVarint(int value) {
        int rest = value;
        for (; rest >= 0x80; rest >>>= 7) {
            array.put((byte) (rest | 0x80));
        }
        array.put((byte) rest);
    }

    private int getVarint() {
        int value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = array.get();
            value |= (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
