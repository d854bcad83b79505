package dev.casty.runtime.durable;

import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.journal.Entry;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.durable.inspection.StoredState;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Tells the bookkeeping of another process, such as a confirmed delivery, from a change of the actor's fields. */
final class OtherWriter {
    private OtherWriter() {}

    /**
     * Returns whether the journal certainly still has the fields and behaviors of this process.
     *
     * @param count the number of entries that the other process has appended
     */
    static boolean hasKeptFields(List<Entry> stored, long count, StateTracker<Object> state, Object instance) {
        if (count > 0 && count < stored.size()) {
            return stored.reversed().stream().limit(count).allMatch(OtherWriter::hasOnlyParts);
        }
        var own = new StoredState();
        own.add(state.snapshot(instance).get());
        var other = StoredState.of(stored);
        return haveSameShape(own, other)
                && own.fields().stream()
                        .allMatch(name -> Arrays.equals(own.value(name), other.value(name))
                                || (state.isUnordered(name)
                                        && elementsOf(own.value(name)).equals(elementsOf(other.value(name)))));
    }

    private static boolean hasOnlyParts(Entry entry) {
        return new StoredState().add(entry.payload()).fields().isEmpty();
    }

    private static boolean haveSameShape(StoredState own, StoredState other) {
        Predicate<String> hasSameType = name -> own.signature(name).equals(other.signature(name));
        return !other.isTombstone()
                && own.type().equals(other.type())
                && own.fields().equals(other.fields())
                && own.fields().stream().allMatch(hasSameType)
                && Arrays.equals(own.behaviors(), other.behaviors())
                && hasSameType.test(StoredState.BEHAVIORS);
    }

    private static Set<ByteBuffer> elementsOf(byte[] collection) {
        var in = new Unpacker(Unpooled.wrappedBuffer(collection));
        boolean isMap = in.nextType() == ValueType.MAP;
        var elements = new HashSet<ByteBuffer>();
        for (int left = isMap ? in.unpackMapHeader() : in.unpackArrayHeader(); left > 0; left--) {
            int start = in.offset();
            in.skip();
            if (isMap) {
                in.skip();
            }
            elements.add(ByteBuffer.wrap(collection, start, in.offset() - start));
        }
        return elements;
    }
}
