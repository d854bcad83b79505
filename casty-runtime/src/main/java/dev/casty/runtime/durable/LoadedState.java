package dev.casty.runtime.durable;

import dev.casty.codec.Packer;
import dev.casty.journal.Entry;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.raw.SensitiveComponents;
import dev.casty.spi.StateType;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds a durable actor's in-memory copy of its stored state: the fields as of the last handler, and the
 * {@link StateParts}. Confined to the actor's thread.
 *
 * <p>It is empty before the first recovery, after a failed write (when memory may be ahead of the journal), and after
 * the state is deleted. Nothing is written while it is empty, so anything added to it then is lost.
 */
public final class LoadedState {
    private final PersistentActor actor;
    private final StateType<Object> type;
    private @Nullable StateTracker<Object> tracker;

    LoadedState(PersistentActor actor, StateType<Object> type) {
        this.actor = actor;
        this.type = type;
    }

    StateType<Object> type() {
        return type;
    }

    /** Whether the actor has durable state at all. */
    boolean hasDurableState() {
        return !(type instanceof EmptyStateType);
    }

    /** Returns null if the state is not loaded. */
    @Nullable
    StateTracker<Object> tracker() {
        return tracker;
    }

    void set(StateTracker<Object> loaded) {
        tracker = loaded;
    }

    /** Unloads the state, and returns whether it was loaded. */
    boolean unload() {
        boolean wasLoaded = tracker != null;
        tracker = null;
        return wasLoaded;
    }

    /** Decodes the state in the given entries, oldest first. */
    StateTracker<Object> decode(List<Entry> entries) {
        var state = new StateTracker<>(type, actor.surroundings());
        entries.forEach(each -> state.load(each.payload()));
        return state;
    }

    /** Encodes a value that will be stored in the state. */
    public byte[] encode(Consumer<Packer> writer) {
        return tracker == null ? new StateEncoder(actor.surroundings()).encode(writer) : tracker.encode(writer);
    }

    /** Restores the state in the given entries into a scratch instance of the actor's class. */
    public void restore(Object other, List<Entry> entries) {
        decode(entries).restore(other);
    }

    /** See {@link StateTracker#unknownValues}. */
    public List<String> unknownValues() {
        return tracker == null ? List.of() : tracker.unknownValues();
    }

    /** See {@link StateTracker#originalFields}. */
    public List<String> originalFields() {
        return tracker == null ? List.of() : tracker.originalFields();
    }

    /** Returns the names of an instance's fields that have a sensitive value. */
    public List<String> sensitiveFields(Object instance) {
        return IntStream.range(0, type.size())
                .filter(field -> SensitiveComponents.areIn(
                        encode(out -> type.write(instance, field, out.ofField())), type.signature(field)))
                .mapToObj(field -> type.key(field).name())
                .toList();
    }

    /** Whether SQL can query the state. */
    boolean isQueryable() {
        return type.queryable() != null;
    }

    /** Returns the parts, or null if the state has none or is not loaded. */
    public @Nullable StateParts partsIfAny() {
        return tracker == null ? null : tracker.partsIfAny();
    }

    /** Returns the parts, to add to them. */
    public StateParts parts() {
        return tracker == null ? new StateParts() : tracker.parts();
    }

    /** Adds the effects of another version of the state, whose fields the actor has merged. */
    public void mergeParts(List<Entry> base, List<Entry> theirs) {
        var other = StateParts.read(theirs);
        if (partsIfAny() != null || other.hasEffects()) {
            parts().merge(StateParts.read(base), other);
        }
    }

    /** Rolls back what the running handler has changed in the parts. */
    void rollBack() {
        var parts = partsIfAny();
        if (parts != null) {
            parts.rollBack();
        }
    }
}
