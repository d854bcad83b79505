package dev.casty.runtime.durable.fields;

import dev.casty.Behavior;
import dev.casty.runtime.durable.fields.FieldTracker.Copy;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.PartChanges;
import dev.casty.runtime.durable.format.StateDelta;
import dev.casty.runtime.durable.signature.Signatures;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an actor's whole state. Created for each use, so that an idle actor doesn't retain it.
 *
 * @param <A> the actor's class
 */
record StateSnapshots<A>(TrackedState<A> state) {

    /** See {@link StateTracker#snapshot}. */
    Supplier<byte[]> capture(A actor) {
        state.isUnknownUnwritten = false;
        if (state.reversion != null || !state.unknown.isEmpty()) {
            var encoded = storedSnapshot(actor);
            return () -> encoded;
        }
        var copies = new @Nullable Copy[state.fields.size()];
        for (int field = 0; field < copies.length; field++) {
            var tracker = state.fields.ifPresent(field);
            if (tracker == null) {
                copies[field] = _ -> FieldTracker.NIL;
            } else if (tracker.isStored()) {
                copies[field] = tracker.copy(actor);
            }
        }
        var stack = state.behaviors;
        var all = state.parts == null ? null : state.parts.snapshot(state.encoder);
        return () -> encode(copies, stack, all);
    }

    private byte[] storedSnapshot(A actor) {
        var type = state.type;
        var stored = state.reversion == null
                ? new TreeMap<>(state.unknown.fields())
                : state.reversion.takeFields(state.fields, actor, state.unknown);
        for (var each : state.fields) {
            if (state.reversion == null && each.isStored()) {
                stored.computeIfAbsent(
                        type.key(each.field).name(),
                        _ -> new StoredField(each.copy(actor).encode(state.encoder), each.signature()));
            }
        }
        stored.remove(EntryWriter.BEHAVIORS);
        int version = state.reversion == null ? type.version() : state.reversion.version();
        var known = new StoredField(state.behaviors, type.behaviorSignature());
        var behaviors = state.unknown.fields().getOrDefault(EntryWriter.BEHAVIORS, known);
        var parts = state.parts == null ? null : state.parts.snapshot(state.encoder);
        return StoredSnapshot.encode(type.name(), version, stored, behaviors, parts, state.encoder);
    }

    /** Whether any type is known, which is not so for the handwritten encodings of Casty's own actors. */
    private boolean hasSignatures() {
        return IntStream.range(0, state.type.size())
                        .anyMatch(field -> !state.signature(field).equals(Signatures.UNKNOWN))
                || !state.type.behaviorSignature().equals(Signatures.UNKNOWN);
    }

    private byte[] encode(@Nullable Copy[] copies, byte[] stack, @Nullable PartChanges partValues) {
        var all = new @Nullable FieldChange[copies.length];
        for (int field = 0; field < all.length; field++) {
            var copy = copies[field];
            all[field] = copy == null ? null : new FieldChange(copy.encode(state.encoder), false);
        }
        return state.encode(new StateDelta(all, stack, true, hasSignatures(), partValues));
    }

    /** Encodes the fields and behaviors of any instance, or returns null if that fails. */
    byte @Nullable [] encodeAll(A actor, List<Behavior> stack) {
        try {
            var all = state.fields.stream().map(each -> each.encodeFully(actor)).toArray(FieldChange[]::new);
            return state.encode(new StateDelta(all, state.encodeBehaviors(stack), false, false, null));
        } catch (RuntimeException _) { // from a codec, or from a @SaveState method
            return null;
        }
    }
}
