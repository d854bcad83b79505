package dev.casty.runtime.durable.fields;

import dev.casty.Provisions;
import dev.casty.runtime.classfile.initial.Variability;
import dev.casty.runtime.durable.fields.VaryingInitializers.Evidence;
import dev.casty.spi.ActorFactory;
import dev.casty.spi.Detection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the initial values that would differ next time, such as a random id, for an actor that has no state yet. They are a note in
 * its tombstone, which expires and doesn't create the actor. Confined to the actor's thread.
 *
 * @param <A> the actor's class
 */
public final class InitialValues<A> {
    /** The encodings of an empty map, list and string, and of null. */
    private static final Set<Byte> EMPTY = Set.of((byte) 0x80, (byte) 0x90, (byte) 0xa0, (byte) 0xc0);

    /** The encodings of false and true. */
    private static final Set<Byte> FLAGS = Set.of((byte) 0xc2, (byte) 0xc3);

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

    /** Whether an unchanged instance may have such values. */
    public boolean vary(A actor, VaryingInitializers initializers, ActorFactory<?> factory, Provisions provisions) {
        if (state.varyingFields == null) {
            var analysis = VaryingInitializers.analysisOf(state.type, actor.getClass(), factory, provisions);
            state.varyingFields = fieldsToKeep(actor, analysis, initializers);
        }
        return !state.varyingFields.isEmpty();
    }

    /**
     * A value that the bytecode doesn't explain is kept for the first instance of its class, and for later ones if it has
     * differed between two of them.
     */
    private List<Integer> fieldsToKeep(A actor, List<Variability> analysis, VaryingInitializers initializers) {
        var candidates = state.fields.stream()
                .filter(each -> analysis.get(each.field) != Variability.FIXED)
                .toList();
        var unknown = candidates.stream()
                .filter(each -> analysis.get(each.field) == Variability.UNKNOWN)
                .collect(Collectors.toMap(each -> each.field, each -> each.encode(actor)));
        var evidence = unknown.isEmpty() ? Map.<Integer, Evidence>of() : initializers.compare(state.type, unknown);
        var kept = new ArrayList<Integer>();
        boolean needsWrite = false;
        for (var each : candidates) {
            var shown = evidence.getOrDefault(each.field, Evidence.DIFFERENT);
            boolean isBlank = EMPTY.contains(each.encode(actor)[0]);
            needsWrite |= !isBlank && (shown == Evidence.DIFFERENT || (shown == Evidence.NONE && hasAnyValue(actor)));
            if (shown != Evidence.EQUAL || hasFewValues(each, actor)) {
                kept.add(each.field);
            }
        }
        return needsWrite ? kept : List.of();
    }

    /** A flag or an enum constant may be random although it was equal in all instances so far. */
    private boolean hasFewValues(FieldTracker<A> field, A actor) {
        return FLAGS.contains(field.encode(actor)[0])
                || (state.type.detection(field.field) == Detection.IDENTITY
                        && state.type.value(actor, field.field) instanceof Enum);
    }

    private boolean hasAnyValue(A actor) {
        return state.fields.stream().anyMatch(each -> isSet(each, actor));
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
            if (varying.contains(each.field)) {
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
