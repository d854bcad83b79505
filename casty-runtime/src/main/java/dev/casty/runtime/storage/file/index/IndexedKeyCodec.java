package dev.casty.runtime.storage.file.index;

import static dev.casty.runtime.storage.file.index.BucketCursor.putVarint;
import static dev.casty.runtime.storage.file.index.BucketCursor.readVarint;

import dev.casty.journal.Entry;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an {@link IndexedKey} as compact bytes for the cold part of the index, and decodes it. The common case, one
 * entry in one record, has a short form of about eight bytes. Not thread-safe.
 */
final class IndexedKeyCodec {
    private static final List<Entry.Kind> KINDS = List.of(Entry.Kind.values());

    /**
     * The low bits of the first varint select the form. In the short form they hold the entry's kind, and the high bits
     * its sequence number.
     */
    private static final int FORM_BITS = 3;

    private static final int LONG_FORM = 3;
    /** The long form of a key that is recreated or has a sequence offset. */
    private static final int LONG_FORM_WITH_OFFSET = 4;

    /** The short form packs offset and length into one varint. Only segments of old journals need more bits. */
    private static final int OFFSET_BITS = 24;

    private static final int MAX_ENTRY_BYTES = 48;

    private ByteBuffer out = ByteBuffer.allocate(1024);

    /** Encodes a key that has only this entry. */
    byte[] write(RecordPosition only) {
        out.clear();
        if (hasShortForm(only)) {
            putSingle(only);
        } else {
            putVarint(out, LONG_FORM);
            putVarint(out, only.sequence());
            put(only, only.sequence());
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    byte[] write(IndexedKey indexed) {
        var recreated = indexed instanceof RecreatedKey other ? other : null;
        boolean isPlain = recreated == null && indexed.sequenceOffset == 0;
        if (isPlain && indexed.entries.size() == 1) {
            return write(indexed.entries.getFirst());
        }
        int maxBytes = (indexed.entries.size() + 1) * MAX_ENTRY_BYTES;
        out = out.capacity() < maxBytes ? ByteBuffer.allocate(maxBytes) : out.clear();
        putVarint(out, isPlain ? LONG_FORM : LONG_FORM_WITH_OFFSET);
        putVarint(out, indexed.sequence());
        if (!isPlain) {
            putVarint(out, indexed.sequenceOffset);
            putVarint(out, recreated == null ? 0 : 2 * recreated.firstSequence + (recreated.isStarted ? 1 : 0));
        }
        indexed.entries.forEach(each -> put(each, indexed.sequence()));
        return Arrays.copyOf(out.array(), out.position());
    }

    private static boolean hasShortForm(RecordPosition only) {
        return only.isSingleRecord()
                && only.offset() < 1 << OFFSET_BITS
                && only.sequence() < Long.MAX_VALUE >>> FORM_BITS;
    }

    private void putSingle(RecordPosition only) {
        putVarint(out, only.sequence() << FORM_BITS | KINDS.indexOf(only.kind()));
        putVarint(out, only.segment());
        putVarint(out, (long) only.length() << OFFSET_BITS | only.offset());
    }

    private void put(RecordPosition each, long last) {
        int kind = KINDS.indexOf(each.kind()) << 2;
        out.put((byte) (kind | (each.isLast() ? 2 : 0) | (each.piece() > 0 ? 1 : 0)));
        putVarint(out, last - each.sequence());
        putVarint(out, each.segment());
        putVarint(out, each.offset());
        putVarint(out, each.length());
        if (each.piece() > 0) {
            putVarint(out, each.piece());
        }
    }

    /** Decodes the short form. Returns null if the key is in a long form. */
    static @Nullable RecordPosition single(byte[] bytes) {
        return (bytes[0] & (1 << FORM_BITS) - 1) < LONG_FORM ? single(ByteBuffer.wrap(bytes)) : null;
    }

    private static RecordPosition single(ByteBuffer in) {
        long first = readVarint(in);
        long segment = readVarint(in);
        long location = readVarint(in);
        int offset = (int) location & (1 << OFFSET_BITS) - 1;
        var kind = KINDS.get((int) first & (1 << FORM_BITS) - 1);
        return new RecordPosition(
                segment, offset, (int) (location >>> OFFSET_BITS), kind, first >>> FORM_BITS, 0, true);
    }

    static IndexedKey read(String key, byte[] bytes) {
        var single = single(bytes);
        if (single != null) {
            var indexed = new IndexedKey(key);
            indexed.reserve(single.sequence());
            indexed.add(0, single);
            return indexed;
        }
        var in = ByteBuffer.wrap(bytes);
        boolean isPlain = readVarint(in) == LONG_FORM;
        long last = readVarint(in);
        var indexed = isPlain ? new IndexedKey(key) : readWithOffset(key, in);
        indexed.reserve(last);
        while (in.hasRemaining()) {
            indexed.add(indexed.entries.size(), position(in, last));
        }
        return indexed;
    }

    private static IndexedKey readWithOffset(String key, ByteBuffer in) {
        long sequenceOffset = readVarint(in);
        long recreation = readVarint(in);
        var indexed = recreation == 0 ? new IndexedKey(key) : new RecreatedKey(key, (recreation >>> 1) - 1);
        if (indexed instanceof RecreatedKey recreated) {
            recreated.isStarted = (recreation & 1) != 0;
        }
        indexed.sequenceOffset = sequenceOffset;
        return indexed;
    }

    private static RecordPosition position(ByteBuffer in, long last) {
        int flags = in.get();
        long sequence = last - readVarint(in);
        long segment = readVarint(in);
        int offset = (int) readVarint(in);
        int length = (int) readVarint(in);
        int piece = (flags & 1) == 0 ? 0 : (int) readVarint(in);
        return new RecordPosition(segment, offset, length, KINDS.get(flags >> 2), sequence, piece, (flags & 2) != 0);
    }
}
