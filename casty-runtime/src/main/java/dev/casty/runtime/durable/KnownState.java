package dev.casty.runtime.durable;

import dev.casty.codec.Packer;
import dev.casty.journal.Entry;
import dev.casty.spi.StateType;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a durable actor has in memory of its state: its fields as the last handler has left them, and what it is to do later. For
 * the actor's own thread.
 *
 * <p>Nothing is known before the first recovery, when what is in memory may be more than what is in the journal, and when the state
 * is deleted. Nothing is written then, so what is added to it is lost.
 */
public final class KnownState {
    private final PersistentActor actor;
    private final StateType<Object> type;
    private @Nullable StateMemory<Object> memory;

    KnownState(PersistentActor actor, StateType<Object> type) {
        this.actor = actor;
        this.type = type;
    }

    /** Whether the actor keeps anything that one could lose. */
    boolean isKept() {
        return !(type instanceof NoState);
    }

    /** Null if nothing is known. */
    @Nullable
    StateMemory<Object> memory() {
        return memory;
    }

    /** It was read from the journal. */
    void know(StateMemory<Object> read) {
        memory = read;
    }

    /** Whether something was known. */
    boolean forget() {
        boolean wasKnown = memory != null;
        memory = null;
        return wasKnown;
    }

    /** The state in these entries, the oldest first. */
    StateMemory<Object> of(List<Entry> entries) {
        var state = new StateMemory<>(type, actor.surroundings());
        entries.forEach(each -> state.load(each.payload()));
        return state;
    }

    /** Encodes what is to be a part of it. */
    public byte[] encode(Consumer<Packer> writing) {
        return memory == null ? new Encoder(actor.surroundings()).encode(writing) : memory.encode(writing);
    }

    /** Gives an instance that is not the actor's the state of these entries. */
    public void restore(Object other, List<Entry> entries) {
        of(entries).restore(other);
    }

    /** Whether SQL can query the state. */
    boolean isQueryable() {
        return type.queryable() != null;
    }

    /** Returns the parts, or null if the state has none or is not known. */
    public @Nullable StateParts partsIfAny() {
        return memory == null ? null : memory.partsIfAny();
    }

    /** Returns the parts, to add to them. */
    public StateParts parts() {
        return memory == null ? new StateParts() : memory.parts();
    }

    /** Adds the effects of another version of the state, whose fields the actor has merged. */
    public void mergeParts(List<Entry> base, List<Entry> theirs) {
        var other = StateParts.read(theirs);
        if (partsIfAny() != null || other.hasEffects()) {
            parts().merge(StateParts.read(base), other);
        }
    }

    /** Rolls back what the running handler has changed in the parts. */
    void undo() {
        var parts = partsIfAny();
        if (parts != null) {
            parts.undo();
        }
    }
}
