package dev.casty.stream;

import dev.casty.Cancellable;
import dev.casty.spi.Projector;
import java.time.Duration;
import java.util.List;

/**
 * Runs and operates the {@linkplain dev.casty.annotation.Projection projections} of a system. Thread-safe. The methods
 * block, and throw a {@link dev.casty.journal.JournalException} if the database is unavailable, or an
 * {@link IllegalStateException} if the journal has no event log.
 *
 * <p>Experimental: later releases may add methods to this interface, so don't implement it.
 *
 * @since 0.1.0
 */
public interface Projections {
    /**
     * Starts a projection in this process, where it holds one connection per partition. A new projection begins with
     * the oldest event. Start it in every process: they take turns, so that each event is committed once. On a cluster
     * node without the role {@code main}, this method does nothing.
     *
     * <p>A projection that has run before but has no position, because it was removed or renamed, is
     * {@linkplain #rebuild rebuilt} first. If that is refused, it stays suspended, and {@link #status} has the reason.
     *
     * @param projection an instance of the class that is generated for a projection
     * @return a handle that stops the projection in this process, as closing the system does
     * @throws IllegalStateException if this system already runs a projection with that name
     */
    Cancellable start(Projector projection);

    /** Like {@link #start(Projector)}, with the transactions of a framework instead of Casty's own connections. */
    Cancellable start(Projector projection, ProjectionTransactions transactions);

    /**
     * Waits until a projection has processed every event that was committed before this call, in any process. After an
     * {@code ask}, its tables then include that change.
     *
     * @return false if the timeout has passed first, as it does while the projection is suspended, or if the thread
     *     was interrupted
     * @throws IllegalArgumentException if no projection with this name was ever started
     * @throws IllegalStateException if the callers of this method hold all connections of the pool that the projection
     *     needs, because they wait within transactions
     */
    boolean await(String name, Duration timeout);

    /**
     * Calls a projection's {@link dev.casty.annotation.OnRebuild} method and moves it to the beginning of the log, in
     * one transaction. It then catches up in the background; see {@link #status}.
     *
     * @throws IllegalArgumentException if this system doesn't run the projection
     * @throws IllegalStateException if it has no such method, if that method fails, if the retention has removed some
     *     of its events, or if its class still has a position under another name
     */
    void rebuild(String name);

    /** Like {@link #rebuild}, but accepts that the result lacks the events that the retention has removed. */
    void rebuildFromRetained(String name);

    /**
     * Forgets a projection that has been removed from the application, so that it no longer holds back the retention.
     * If it is ever started again, it has to be rebuilt, as {@link #start(Projector)} describes.
     *
     * @throws IllegalArgumentException if there is no such projection
     * @throws IllegalStateException if this system runs it
     */
    void remove(String name);

    /**
     * Returns the status of all projections of the database, ordered by name. It is empty if the journal has no log.
     */
    List<ProjectionStatus> status();
}
