package dev.casty.runtime.durable;

import dev.casty.codec.Packer;
import dev.casty.journal.Entry;
import dev.casty.spi.StateType;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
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

    // ---- what it is to do later

    private @Nullable StateParts partsIfAny() {
        return memory == null ? null : memory.partsIfAny();
    }

    private StateParts parts() {
        return memory == null ? new StateParts() : memory.parts();
    }

    /** How the actor is made by whoever knows its path, and keeps that as long as there is a state. It goes with the next entry. */
    public void alwaysMadeBy(byte @Nullable [] recipe) {
        parts().alwaysMadeBy(recipe);
    }

    /** The actor leaves memory, so there is no next entry to wait for. */
    void writeRecipeSoon() {
        parts().writeRecipeSoon();
    }

    /** The messages that the actor sends itself later; null if it never had any. */
    public @Nullable Reminders remindersIfAny() {
        var parts = partsIfAny();
        return parts == null ? null : parts.remindersIfAny();
    }

    /**
     * The same, to be added to.
     *
     * @param recipe how the actor is made by whoever wakes it; null if somebody else knows
     */
    public Reminders reminders(byte @Nullable [] recipe) {
        var parts = parts();
        parts.madeBy(recipe);
        return parts.reminders();
    }

    /** Takes in the reminders of another version of the state, whose fields the actor has taken in. */
    public void uniteReminders(List<Entry> base, List<Entry> theirs) {
        var other = of(theirs);
        var both = of(base);
        if (memory != null && (memory.partsIfAny() != null || other.partsIfAny() != null)) {
            parts().reminders().unite(both.parts().reminders(), other.parts().reminders());
        }
    }

    /** What the actor has yet to deliver to others; null if it never had anything. */
    public @Nullable Deliveries deliveriesIfAny() {
        var parts = partsIfAny();
        return parts == null ? null : parts.deliveriesIfAny();
    }

    /** The same, to be added to. See {@link #reminders}. */
    public Deliveries deliveries(Supplier<byte @Nullable []> recipe) {
        var parts = parts();
        if (!parts.hasRecipe()) {
            parts.madeBy(recipe.get());
        }
        return parts.deliveries();
    }

    // ---- what was delivered to it

    /** Up to which message the actor has handled what was delivered to it in this channel; 0 if there is none. */
    public long lastArrival(long channel) {
        var parts = partsIfAny();
        return parts == null ? 0 : parts.arrivals().last(channel);
    }

    /** This message is handled, if the handler that runs ends normally. */
    public void arrived(long channel, long number) {
        parts().arrivals().note(channel, number);
    }

    /** Nothing more will come in this channel, so it is to be forgotten. */
    public void ended(long channel, long nowMillis) {
        parts().arrivals().end(channel, nowMillis);
    }

    /** What the handler has added to these will not happen. */
    void undo() {
        var parts = partsIfAny();
        if (parts != null) {
            parts.undo();
        }
    }
}
