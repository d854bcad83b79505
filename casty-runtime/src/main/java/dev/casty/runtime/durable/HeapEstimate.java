package dev.casty.runtime.durable;

import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import io.netty.buffer.Unpooled;

/**
 * Estimates the heap that an actor's state takes, from its journal entries.
 *
 * <p>The stored size alone says little: a text takes twice that, and a map of numbers more than ten times. The values
 * in each snapshot are therefore weighed by their type. A change is assumed to be as dense as the snapshot, and counts
 * half, because it may add values or replace them. Confined to the actor's thread.
 */
final class HeapEstimate {
    private static final int BOXED_BYTES = 16;
    private static final int STRING_BYTES = 40;
    private static final int CONTAINER_BYTES = 24;
    private static final int SLOT_BYTES = 6;
    private static final int MAP_ENTRY_BYTES = 48;

    /** A map of up to this many entries is taken for a record, whose keys are not objects. */
    private static final int MAX_COMPONENTS = 15;

    /** The density that is assumed until a snapshot of a useful size has been seen. */
    private static final int TYPICAL_EXPANSION = 4;

    private static final int MIN_SAMPLE_BYTES = 128;

    private static final int MAX_UNWEIGHED_BYTES = 1_700;

    private boolean isWeighed;
    private long snapshotBytes;
    private double expansion = TYPICAL_EXPANSION;
    private long changeBytes;

    /** Creates an estimate for a state of which this many bytes have been loaded already. */
    HeapEstimate(long storedBytes) {
        snapshotBytes = TYPICAL_EXPANSION * storedBytes;
    }

    long bytes() {
        return snapshotBytes + (long) (changeBytes * expansion / 2);
    }

    void onSnapshot(byte[] payload) {
        changeBytes = 0;
        // A small state may be written as a snapshot with each change, and hardly affects the actor's size.
        if (payload.length < MAX_UNWEIGHED_BYTES && isWeighed) {
            snapshotBytes = (long) (payload.length * expansion);
            return;
        }
        isWeighed = payload.length >= MIN_SAMPLE_BYTES;
        snapshotBytes = payload.length; // the encoded copy that detects changes
        for (var in = new Unpacker(Unpooled.wrappedBuffer(payload)); in.hasRemaining(); ) {
            snapshotBytes += weigh(in, true);
        }
        expansion = payload.length < MIN_SAMPLE_BYTES ? TYPICAL_EXPANSION : (double) snapshotBytes / payload.length;
    }

    void onChange(int bytes) {
        changeBytes += bytes;
    }

    /** Reads a value, and returns the size of its objects. */
    private static long weigh(Unpacker in, boolean isBoxed) {
        var type = in.nextType();
        if (type == ValueType.ARRAY) {
            return weighArray(in);
        } else if (type == ValueType.MAP) {
            return weighMap(in);
        }
        int start = in.offset();
        in.skip();
        return switch (type) {
            case NIL, BOOLEAN -> 0;
            case INTEGER, FLOAT, DOUBLE -> isBoxed ? BOXED_BYTES : 0;
            case STRING -> STRING_BYTES + in.offset() - start;
            default -> BOXED_BYTES + in.offset() - start;
        };
    }

    private static long weighArray(Unpacker in) {
        long bytes = CONTAINER_BYTES;
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            bytes += SLOT_BYTES + weigh(in, true);
        }
        return bytes;
    }

    private static long weighMap(Unpacker in) {
        long bytes = CONTAINER_BYTES;
        int size = in.unpackMapHeader();
        for (int left = size; left > 0; left--) {
            if (size <= MAX_COMPONENTS && in.nextType() == ValueType.STRING) {
                in.skip();
                bytes += SLOT_BYTES + weigh(in, false);
            } else {
                bytes += MAP_ENTRY_BYTES + weigh(in, true) + weigh(in, true);
            }
        }
        return bytes;
    }
}
