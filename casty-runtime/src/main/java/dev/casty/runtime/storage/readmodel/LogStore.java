package dev.casty.runtime.storage.readmodel;

import dev.casty.Cancellable;
import dev.casty.spi.ActorType;
import dev.casty.spi.Projector;
import dev.casty.stream.ProjectionTransactions;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The event log, with the positions of its projections. Thread-safe. The methods block, and throw a
 * {@link dev.casty.journal.JournalException} if the storage is unavailable.
 */
public interface LogStore {
    /** The approximate size limit of one read. */
    int MAX_READ_BYTES = 4 << 20;

    /** In place of a worker's number, selects all partitions, whose events are then handled in the order of the log. */
    int ALL_PARTITIONS = -1;

    /** Returns an emitter's next events after an id, or from either end if that is 0. May return fewer than the limit. */
    List<LogRecord> history(String emitter, long afterId, boolean isReversed, int limit);

    /** Replaces the signatures and payloads of stored records. */
    void rewrite(List<LogRecord> records);

    /** Calls a listener whenever there may be work for a projection. Returns null if the store has to be polled instead. */
    default @Nullable Cancellable listen(Runnable listener) {
        return null;
    }

    /** Returns the logging classes whose retention applies even if none of their actors runs in this process. */
    default List<ActorType<?, ?>> emitters() {
        return List.of();
    }

    /** Returns whether an in-memory log has had an event or a projection of a class. Doesn't block. */
    default boolean hasLogged(String emitterType) {
        return false;
    }

    /** Removes some of a class's events that are older than a time and that no projection needs. Returns false when it is done. */
    boolean purge(String emitterType, long beforeMillis);

    /** Returns the progress of all projections, ordered by name. */
    List<Progress> progress();

    /** Compares the log with the rest of its storage, repairs what it can, and returns the problem that remains. */
    default Optional<String> reconcile() {
        return Optional.empty();
    }

    /** Deletes a projection's position, but remembers that it has run. Returns false if there is none with this name. */
    boolean remove(String projection);

    /**
     * Adds a projection or its new emitters if necessary. One that has run before and lacks a position is suspended.
     *
     * @param transactions null to use the journal's own connections
     * @param warnings is told which events the projection can no longer get
     * @param pause waits briefly, in a way that lets a simulation run other threads
     */
    Cursor open(
            Projector projection,
            @Nullable ProjectionTransactions transactions,
            Consumer<String> warnings,
            Runnable pause);

    /**
     * The position of a projection's slowest partition.
     *
     * @param end the id of the newest record
     * @param target the id of the newest record when the projection was added or last rebuilt
     * @param oldestMillis the time of the first record after the position, or 0 if there is none
     * @param className the binary name of the class that last started it, or empty if that is unknown
     * @param suspension why it must be rebuilt, or null
     * @param ignoredComponents the components that it has applied events without since its last rebuild, in sorted order
     * @param missedEvents the event classes that have a handler, but that it has passed without one, in sorted order
     */
    record Progress(
            String name,
            long position,
            long end,
            long target,
            long oldestMillis,
            String error,
            String className,
            @Nullable Suspension suspension,
            List<String> ignoredComponents,
            List<String> missedEvents) {}

    /** Work within a projection's transaction. */
    interface Handler {
        /** Applies an event, unless the result says otherwise. */
        Handling handle(LockedPartitions partitions, LogRecord record, Supplier<Connection> connection)
                throws Exception;
    }

    /** The outcome of passing an event to a {@link Handler}. */
    sealed interface Handling {
        record Applied() implements Handling {}

        /**
         * The store must record what this release leaves out before the event can be applied, so the transaction must end
         * before it.
         *
         * @param ignoredComponent a component with a value that this release lacks, qualified by the event's class, or null
         * @param passedEvent the stable name of the event's class if it has no handler, or null
         */
        record Unrecorded(
                @Nullable String ignoredComponent, @Nullable String passedEvent) implements Handling {}

        /** The event's partition key shows that it isn't due in these partitions. */
        record NotDue() implements Handling {}

        /** The event is left to another release for now, so the transaction must end before it. */
        record Postponed() implements Handling {}
    }

    /** The outcome of {@link Cursor#advance}. */
    enum Advance {
        MOVED,
        /** The transaction could take no further events. More may be waiting. */
        CUT_SHORT,
        /** The next event was {@linkplain Handling.Postponed postponed}. */
        POSTPONED,
        /** There are no new events. */
        IDLE,
        /** Another transaction has the partitions, or has just finished their work. */
        LOCKED,
        /** A transaction that may commit an earlier event than the next one has not ended in time. */
        UNCOMMITTED_EVENT
    }

    /** The outcome of {@link Cursor#skip}. */
    enum Skip {
        DONE,
        /** The event is no longer the next one. */
        OUTDATED,
        /** Another transaction has the partitions. */
        LOCKED
    }

    /** Empties a projection's tables within its transaction. */
    interface Reset {
        void run(Supplier<Connection> connection) throws Exception;
    }

    /** One process's access to the positions of a projection. Each worker is used by one thread at a time. */
    interface Cursor extends AutoCloseable {
        /**
         * Handles the next events of one of a worker's partitions, and commits them together with the new position.
         *
         * @param worker from 0 to the declared number of partitions, exclusive, or {@link #ALL_PARTITIONS}
         */
        Advance advance(int worker, int limit, Handler handler) throws Exception;

        /** Moves partitions past an event that was the first of a transaction on them, without applying it. Any thread. */
        Skip skip(LockedPartitions partitions, long id);

        /** Stores why a worker's next event fails, for the operators of all processes. The next success clears it. */
        void reportFailure(int worker, String error);

        /** Runs the reset and moves all partitions to the beginning, in one transaction. */
        void rebuild(boolean acceptsPurged, Reset reset) throws Exception;

        @Override
        void close();
    }
}
