package dev.casty.runtime.durable;

import dev.casty.Behavior;
import dev.casty.codec.Surroundings;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What its {@link Persistence} needs of an actor. On the actor's own thread, but for what says otherwise. */
public interface PersistentActor {
    /** Under which its state is kept. */
    String path();

    /** How refs in its state are written and read. */
    Surroundings surroundings();

    /** The instance that handles messages. */
    Object instance();

    /** The behaviours that it has now, the lowest first. */
    List<Behavior> behaviors();

    /** Stops it. */
    void requestStop();

    /** Called within the deleting handler's change, just before the state is deleted. */
    default Remains beforeDeletion() {
        return new Remains(false, null);
    }

    /** Called just before a tombstone is written. */
    default void beforeTombstone() {}

    /**
     * The data that an actor adds to its tombstone.
     *
     * @param isPermanent whether a descendant's pending work would otherwise recreate the actor
     * @param recipe the spec of the actor's top-level ancestor, if it needs one to be reactivated
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Remains(boolean isPermanent, byte @Nullable [] recipe) {}

    /** An entry is on its way to the journal that says when it is to be woken, in milliseconds since 1970. */
    void wakeAt(long wakeMillis, OpenJournal journal);

    /** Has {@link Persistence#settle} called soon, in a turn of the actor. Any thread. */
    void settleSoon();

    /** If there is a cause, a change of its was not written. */
    void refused(@Nullable JournalException cause);
}
