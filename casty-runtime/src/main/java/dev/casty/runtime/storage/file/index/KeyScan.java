package dev.casty.runtime.storage.file.index;

import dev.casty.journal.KeyPage;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * One page of a listing of the index: the keys whose <i>position</i> lies in a range. The position is the key's hash
 * with its bits reversed, as in the SCAN command of Redis. It doesn't change when a key moves between the hot and the
 * cold keys, and each bucket of {@link ColdKeys} holds one range of positions, however often it is split.
 *
 * @param from the first position
 * @param to the position after the last
 */
record KeyScan(String prefix, long from, long to) {

    static final long POSITIONS = 1L << Integer.SIZE;

    /** Returns the range after a cursor that is expected to hold {@code limit} of the index's {@code size} keys. */
    static KeyScan of(String prefix, String cursor, int limit, int size) {
        long from = cursor.isEmpty() ? 0 : Long.parseLong(cursor);
        long width = Math.max(1, POSITIONS * limit / Math.max(1, size));
        return new KeyScan(prefix, from, from + Math.min(width, POSITIONS - from));
    }

    boolean includes(String key) {
        if (!key.startsWith(prefix)) {
            return false;
        }
        var name = key.getBytes(StandardCharsets.UTF_8);
        long position = Integer.toUnsignedLong(Integer.reverse((int) ColdKeys.hash(name, 0, name.length)));
        return position >= from && position < to;
    }

    KeyPage page(List<String> keys) {
        return new KeyPage(keys, to == POSITIONS ? "" : Long.toString(to));
    }
}
