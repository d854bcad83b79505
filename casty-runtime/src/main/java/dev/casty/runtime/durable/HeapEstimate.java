package dev.casty.runtime.durable;

import dev.casty.codec.Key;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.signature.TypeShape;
import dev.casty.spi.StateType;
import io.netty.buffer.Unpooled;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap that an actor's state takes, from its journal entries.
 *
 * <p>The stored size alone says little: a text takes twice that, and a map of numbers more than ten times. The values
 * in each snapshot are therefore weighed by their type, and the class's signatures tell maps from records. A change is
 * assumed to be as dense as the snapshot, and counts half, because it may add values or replace them. Requests are left out, because their
 * table knows its size. Confined to the
 * actor's thread.
 */
final class HeapEstimate {
    private static final int BOXED_BYTES = 16;
    private static final int STRING_BYTES = 40;
    private static final int CONTAINER_BYTES = 24;
    private static final int SLOT_BYTES = 6;
    private static final int MAP_ENTRY_BYTES = 48;
    private static final int HASH_MAP_BYTES = 112;

    /** Without a signature, a map of up to this many entries is taken for a record. */
    private static final int MAX_COMPONENTS = 15;

    /** The density that is assumed until a snapshot of a useful size has been seen. */
    private static final int TYPICAL_EXPANSION = 4;

    private static final int MIN_SAMPLE_BYTES = 128;

    private static final int MAX_UNWEIGHED_BYTES = 1_700;

    private static final Key REQUESTS = Key.of(EntryWriter.REQUESTS);

    private final StateType<?> state;

    /** The size below which a snapshot is assumed to be as dense as the last one that was weighed. */
    private int unweighedBytes;

    private long initialBytes;
    private long snapshotBytes;
    private float expansion = TYPICAL_EXPANSION;
    private long changeBytes;

    /** Creates an estimate for a state of which this many bytes have been loaded already. */
    HeapEstimate(StateType<?> state, long storedBytes) {
        this.state = state;
        snapshotBytes = TYPICAL_EXPANSION * storedBytes;
    }

    long bytes() {
        return initialBytes + snapshotBytes + (long) (changeBytes * (double) expansion / 2);
    }

    void onSnapshot(byte[] payload) {
        int length = lengthWithoutRequests(payload);
        changeBytes = 0;
        initialBytes = 0;
        // A small state may be written as a snapshot with each change, so it is weighed again only when it has grown.
        if (length < unweighedBytes) {
            snapshotBytes = (long) (length * (double) expansion);
            return;
        }
        unweighedBytes = length < MIN_SAMPLE_BYTES ? 0 : Math.min(length + length / 4, MAX_UNWEIGHED_BYTES);
        snapshotBytes = weighEntry(payload);
        expansion = length < MIN_SAMPLE_BYTES ? TYPICAL_EXPANSION : (float) snapshotBytes / length;
    }

    void onChange(byte[] payload) {
        changeBytes += lengthWithoutRequests(payload);
    }

    /** Counts the growth of the last change when another one is coalesced with it. */
    void onCoalesced(byte[] before, byte[] payload) {
        changeBytes += lengthWithoutRequests(payload) - lengthWithoutRequests(before);
    }

    private static int lengthWithoutRequests(byte[] payload) {
        int length = payload.length;
        if (!WakeTime.isIn(payload)) {
            return length; // it has no parts
        }
        for (var in = new Unpacker(Unpooled.wrappedBuffer(payload)); in.hasRemaining(); ) {
            for (int left = in.unpackMapHeader(); left > 0; left--) {
                int start = in.offset();
                boolean isRequests = in.tryKey(REQUESTS);
                if (!isRequests) {
                    in.skip();
                }
                in.skip();
                length -= isRequests ? in.offset() - start : 0;
            }
        }
        return length;
    }

    /** Counts the encoded fields of an instance that has none stored, until the next snapshot. */
    void onInitialValues(byte[] entry) {
        initialBytes = weighEntry(entry);
    }

    /** Includes the encoded copy that detects changes. */
    private long weighEntry(byte[] payload) {
        long bytes = lengthWithoutRequests(payload);
        for (var in = new Unpacker(Unpooled.wrappedBuffer(payload)); in.hasRemaining(); ) {
            bytes += in.nextType() == ValueType.MAP
                    ? weighRecord(in, in.unpackMapHeader(), this::shapeOfField)
                    : weigh(in, TypeShape.UNKNOWN, true);
        }
        return bytes;
    }

    private TypeShape shapeOfField(String name) {
        int field = state.numberOf(name);
        return field < 0 ? TypeShape.UNKNOWN : Signatures.parse(state.signature(field));
    }

    /**
     * Reads a value, and returns the size of its objects. The shape is only a hint, since the type may have changed.
     */
    private static long weigh(Unpacker in, TypeShape shape, boolean isBoxed) {
        var type = in.nextType();
        if (type == ValueType.ARRAY) {
            return weighArray(in, shape instanceof TypeShape.Elements all ? all.element() : TypeShape.UNKNOWN);
        } else if (type == ValueType.MAP) {
            return weighMap(in, shape);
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

    private static long weighArray(Unpacker in, TypeShape element) {
        long bytes = CONTAINER_BYTES;
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            bytes += SLOT_BYTES + weigh(in, element, true);
        }
        return bytes;
    }

    private static long weighMap(Unpacker in, TypeShape shape) {
        int size = in.unpackMapHeader();
        if (shape instanceof TypeShape.Entries entries) {
            return HASH_MAP_BYTES + weighEntries(in, size, entries.key(), entries.value());
        } else if (shape instanceof TypeShape.Composite parts) {
            return weighRecord(in, size, name -> parts.byName().getOrDefault(name, TypeShape.UNKNOWN));
        }
        return size <= MAX_COMPONENTS
                ? weighRecord(in, size, null)
                : HASH_MAP_BYTES + weighEntries(in, size, TypeShape.UNKNOWN, TypeShape.UNKNOWN);
    }

    private static long weighEntries(Unpacker in, int size, TypeShape key, TypeShape value) {
        long bytes = 0;
        for (int left = size; left > 0; left--) {
            bytes += MAP_ENTRY_BYTES + weigh(in, key, true) + weigh(in, value, true);
        }
        return bytes;
    }

    /** The names of components are not objects. {@code shapes} is null if the record's type is unknown. */
    private static long weighRecord(Unpacker in, int size, @Nullable Function<String, TypeShape> shapes) {
        long bytes = CONTAINER_BYTES;
        for (int left = size; left > 0; left--) {
            if (in.nextType() != ValueType.STRING) {
                bytes += weighEntries(in, 1, TypeShape.UNKNOWN, TypeShape.UNKNOWN);
            } else if (shapes != null && in.tryKey(REQUESTS)) {
                in.skip();
            } else if (shapes == null) {
                in.skip();
                bytes += SLOT_BYTES + weigh(in, TypeShape.UNKNOWN, false);
            } else {
                var name = in.unpackString();
                boolean isNested = in.nextType() == ValueType.MAP || in.nextType() == ValueType.ARRAY;
                bytes += SLOT_BYTES + weigh(in, isNested ? shapes.apply(name) : TypeShape.UNKNOWN, false);
            }
        }
        return bytes;
    }
}
