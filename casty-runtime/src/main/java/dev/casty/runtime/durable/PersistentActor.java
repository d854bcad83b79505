package dev.casty.runtime.durable;

import dev.casty.Behavior;
import dev.casty.codec.Surroundings;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.durable.fields.InitialValues;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The view of a durable actor that its {@link Persistence} needs. Called on the actor's thread unless noted. */
public interface PersistentActor {
    /** Returns the key under which the state is stored. */
    String path();

    /** Returns the path in the spelling that is the same with and without a cluster. */
    String storedPath();

    /** Returns the actor's data outside its state, such as logged events, or null if the storage has none. */
    @Nullable
    StoredCopies storedCopies();

    /** Returns the context for encoding and decoding refs in the state. */
    Surroundings surroundings();

    /** Returns the instance that handles messages. */
    Object instance();

    /** Returns the behavior stack, bottom first. */
    List<Behavior> behaviors();

    void requestStop();

    /** Whether a transaction holds the actor. */
    boolean isInTransaction();

    /** Whether a handler may be rolled back in place, which needs a copy of the fields. */
    boolean rollsBackInPlace();

    /** Whether the actor is keyed, so that it exists only through its state, and has no children that depend on it. */
    boolean existsOnlyByState();

    /** See {@link InitialValues#vary}. */
    boolean hasVaryingValues(InitialValues<Object> values);

    /** Returns how long the actor keeps the records of its requests. */
    long retentionMillis();

    /** Returns the simple class name of the message that is being handled, or an empty string. */
    String messageName();

    /** Returns the wall-clock time in epoch milliseconds. Thread-safe. */
    long wallMillis();

    /** Returns the spec from which the actor can be reactivated, or null if it needs none or that can't be encoded. */
    byte @Nullable [] encodeSpec();

    /** Called within the deleting handler's change, just before the state is deleted. */
    TombstoneData beforeDeletion();

    /** Called after a change, to report values that recovery would not restore. */
    default void audit(StateTracker<Object> state, Object instance) {}

    /** Called just before a tombstone is written. */
    void beforeTombstone();

    /**
     * The data that an actor adds to its tombstone.
     *
     * @param isPermanent whether a descendant's pending work would otherwise recreate the actor
     * @param storedSpec the spec of the actor's top-level ancestor, if it needs one to be reactivated
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record TombstoneData(boolean isPermanent, byte @Nullable [] storedSpec) {}

    /** Called when an entry with this wake time, in epoch milliseconds, has been appended. */
    void wakeAt(long wakeMillis, OpenJournal journal);

    /** Schedules a task in which the actor calls {@link Persistence#settle}. Thread-safe. */
    void settleSoon();

    /** Reports that a change could not be written. Does nothing if the cause is null. */
    void writeRejected(@Nullable JournalException cause);
}
