package dev.casty.runtime.durable.fields;

import dev.casty.runtime.durable.fields.InitialCollections.InstanceFactory;
import dev.casty.spi.Detection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Keeps the initial values that would differ next time, such as a random id, for an actor that has no state yet. They are a note in
 * its tombstone, which expires and doesn't create the actor. Confined to the actor's thread.
 *
 * @param <A> the actor's class
 */
public final class InitialValues<A> {
    /** The encodings of an empty map, list and string. */
    private static final Set<Byte> EMPTY = Set.of((byte) 0x80, (byte) 0x90, (byte) 0xa0);

    private final TrackedState<A> state;

    InitialValues(TrackedState<A> state) {
        this.state = state;
    }

    /** Gives a new instance the values that an earlier one has revealed, unless their fields have changed their types. */
    void restore(A actor) {
        var note = state.isDeleted() ? state.parts().initialValues() : null;
        if (note != null) {
            var in = state.encoder.reader(note.reply().value().bytes());
            state.varyingFields = new ArrayList<>();
            while (in.hasRemaining()) {
                int field = state.type.numberOf(in.unpackString());
                var signature = in.unpackString();
                var value = in.unpackBinary();
                if (field >= 0 && signature.equals(state.type.signature(field))) {
                    state.type.read(actor, field, state.encoder.reader(value));
                    state.varyingFields.add(field);
                }
            }
        }
    }

    /** Whether an unchanged instance has such values. That may create another instance, once for each class. */
    public boolean vary(A actor, VaryingInitializers initializers, InstanceFactory<A> factory) {
        if (state.varyingFields == null) {
            var set = state.fields.stream()
                    .filter(each -> isSet(each, actor))
                    .map(each -> each.field)
                    .toList();
            try {
                state.varyingFields = set.isEmpty()
                        ? set
                        : List.copyOf(initializers
                                .examples(state.type, () -> actor, factory, state.encoder)
                                .keySet());
            } catch (Throwable e) { // the constructor takes a resource that only one instance can have
                state.varyingFields = set;
            }
        }
        return !state.varyingFields.isEmpty();
    }

    private boolean isSet(FieldTracker<A> field, A actor) {
        return !field.isZero(actor) && !EMPTY.contains(field.encode(actor)[0]);
    }

    /** Makes the next entry create the state, even if nothing has changed. */
    public void store() {
        state.hasUnstoredValue = true;
    }

    /** Adds the note to the current change, unless it is there for at least half of its retention. Returns whether it did. */
    public boolean note(A actor, long nowMillis, long retentionMillis) {
        var known = state.parts().initialValues();
        if (known != null && known.expiresMillis() - nowMillis > retentionMillis / 2) {
            return false;
        }
        var values = new LinkedHashMap<Integer, byte[]>();
        var varying = Objects.requireNonNull(state.varyingFields, "varyingFields");
        for (var each : state.fields) {
            // A flag or an enum constant may be random too, although it was equal in the two instances.
            var detection = state.type.detection(each.field);
            if (varying.contains(each.field) || detection == Detection.BITS || detection == Detection.IDENTITY) {
                values.put(each.field, each.encode(actor));
            }
        }
        var encoded = state.encoder.encode(out -> values.forEach((field, value) -> {
            out.packString(state.type.key(field).name());
            out.packString(state.type.signature(field));
            out.packBinary(value);
        }));
        state.parts().requests().setInitialValues(encoded, nowMillis + retentionMillis);
        return true;
    }
}
