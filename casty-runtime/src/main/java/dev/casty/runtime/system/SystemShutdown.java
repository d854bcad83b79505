package dev.casty.runtime.system;

import dev.casty.Health;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.actor.telemetry.SystemListeners;
import dev.casty.runtime.actor.timer.Timers;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.Drain;
import dev.casty.runtime.cell.TopLevelActors;
import dev.casty.runtime.cell.pool.Pools;
import dev.casty.runtime.dispatch.Task;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shuts an actor system down gracefully. It lets the actors drain their mailboxes, stops them, interrupts the handlers
 * that exceed the timeout, and finally logs and abandons any actors that are still running.
 */
final class SystemShutdown {
    /** The last tenth of the timeout is reserved for stopping the actors after the drain, up to this limit. */
    private static final long MAX_STOPPING_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Handling a message can produce more messages, possibly forever, so the number of drain rounds is limited. */
    private static final int MAX_ROUNDS = 100;
    /** The consecutive empty rounds that end the drain. One round can miss a message to an already visited actor. */
    private static final int EMPTY_ROUNDS = 2;

    private static final long INTERRUPTED_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long CLOSED_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int MAX_LOGGED = 20;

    private final String name;
    private final long timeoutNanos;
    private final long stoppingNanos;
    private final Platform platform;
    private final TopLevelActors actors;
    private final Pools pools;
    private final SystemListeners listeners;
    private final @Nullable OpenJournal journal;
    /** Whether closing drains the mailboxes first. A cluster node does that itself, through {@link #stopActors}. */
    private final boolean drainsMailboxes;

    /** When the shutdown began, or null before that. */
    private final AtomicReference<@Nullable Instant> since = new AtomicReference<>();
    /** Set after the drain, whose handlers may still need to spawn actors. No actor can be spawned from then on. */
    private final AtomicBoolean stopping = new AtomicBoolean();

    private final AtomicBoolean closed = new AtomicBoolean();

    private final ExitingActors exits;
    private volatile @Nullable Thread closingThread;

    SystemShutdown(
            SystemConfig config,
            Platform platform,
            TopLevelActors actors,
            Pools pools,
            SystemListeners listeners,
            @Nullable OpenJournal journal,
            boolean drainsMailboxes) {
        name = config.name();
        // Half of the range, so that deadlines still compare correctly.
        timeoutNanos = Timers.nanos(config.shutdownTimeout());
        stoppingNanos = Math.min(timeoutNanos / 10, MAX_STOPPING_NANOS);
        this.platform = platform;
        this.actors = actors;
        this.pools = pools;
        this.listeners = listeners;
        this.journal = journal;
        this.drainsMailboxes = drainsMailboxes;
        exits = new ExitingActors(platform);
    }

    void checkOpen() {
        if (stopping.get()) {
            throw new IllegalStateException("the system '" + name + "' is closed: it takes no new actors");
        }
    }

    /** Whether all actors have been asked to stop, so that none may start. */
    boolean isStopping() {
        return stopping.get();
    }

    /** Stops an actor whose spawn raced with the shutdown. */
    void stopIfClosing(Cell cell) {
        if (stopping.get()) {
            cell.requestStop();
        }
    }

    /** Starts the shutdown on another thread. For actors, which would otherwise wait for themselves. */
    void runAsync() {
        if (tryStart()) {
            platform.callbacks().execute(this::finish);
        }
    }

    /** Shuts the system down, and blocks until that is complete. */
    void run() {
        if (tryStart()) {
            finish();
        } else {
            awaitClosed();
        }
    }

    private boolean tryStart() {
        return since.compareAndSet(null, Instant.ofEpochMilli(platform.clock().wallMillis()));
    }

    /** Returns the health problem to report during and after the shutdown. */
    Optional<Health.Reason> reason() {
        var start = since.get();
        if (start == null) {
            return Optional.empty();
        }
        return Optional.of(
                closed.get()
                        ? new Health.Reason("the system '" + name + "' is closed", start, true)
                        : new Health.Reason(
                                "the system '" + name
                                        + "' is being closed: its actors handle their queued messages and stop",
                                start,
                                false));
    }

    /** Waits for the shutdown that another thread has started. An interrupt ends the wait. */
    private void awaitClosed() {
        while (!closed.get() && !Thread.currentThread().isInterrupted()) {
            platform.dispatcher().park(CLOSED_CHECK_NANOS);
        }
    }

    private void finish() {
        if (!stopping.get()) {
            stopActors(drainsMailboxes ? timeoutNanos - stoppingNanos : 0);
        }
        closeJournal();
        listeners.close();
        closed.set(true);
        platform.shutdown();
    }

    /** Gives the actors up to this long to drain their mailboxes, then stops them. */
    void stopActors(long drainNanos) {
        long start = platform.clock().nanoTime();
        long limitNanos = Math.max(timeoutNanos, drainNanos + stoppingNanos);
        closingThread = Thread.currentThread();
        if (drainNanos > 0) {
            drainMailboxes(start + drainNanos);
        }
        stopping.set(true);
        pools.close();
        actors.removePassivated();
        actors.all().forEach(Cell::shutDown);
        boolean interrupted =
                !awaitNoActors(start + limitNanos - platform.clock().nanoTime());
        if (interrupted) {
            log().warn(
                            "{}: interrupting the actors that have not stopped within {} ms: {}. Raise shutdownTimeout"
                                    + " if they need more time",
                            name,
                            TimeUnit.NANOSECONDS.toMillis(limitNanos),
                            remainingActors());
            platform.dispatcher().interruptRunning();
            if (!awaitNoActors(INTERRUPTED_NANOS)) {
                log().error(
                                "{}: closed, but these actors are still running despite the interrupt: {}."
                                        + " Their current changes are not stored. Take a thread dump to see where they "
                                        + "block",
                                name,
                                remainingActors());
            }
        }
        closingThread = null;
    }

    private void drainMailboxes(long deadline) {
        int empty = 0;
        for (int round = 0; round < MAX_ROUNDS && empty < EMPTY_ROUNDS; round++) {
            boolean hadJobs = pools.haveJobs(); // which are in no mailbox while they wait
            var drain = Drain.of(exits.without(actors.all()), this::wakeClosingThread);
            while (!drain.isDone() || (hadJobs && pools.haveJobs())) {
                long remaining = deadline - platform.clock().nanoTime();
                if (remaining <= 0 || Thread.currentThread().isInterrupted() || exits.hasNew()) {
                    return;
                }
                platform.dispatcher().park(Math.min(remaining, CLOSED_CHECK_NANOS));
            }
            empty = hadJobs || drain.hasFoundMessages() ? 0 : empty + 1;
        }
    }

    private void wakeClosingThread() {
        var thread = closingThread;
        if (thread != null) {
            platform.dispatcher().unpark(thread);
        }
    }

    /** Called after the actors have stopped, each of which has waited for its last write. */
    private void closeJournal() {
        if (journal != null) {
            try {
                journal.close();
            } catch (RuntimeException e) {
                log().error(
                                "{}: the journal could not be closed cleanly; all acknowledged changes are durable."
                                        + " Check the disk or the database before the next start",
                                name,
                                e);
            }
        }
    }

    /** Returns whether all actors stopped in time. An interrupt ends the wait. */
    private boolean awaitNoActors(long nanos) {
        var clock = platform.clock();
        long deadline = clock.nanoTime() + nanos;
        while (!actors.isEmpty() && !exits.areOnlyOnesLeft(actors)) {
            long remaining = deadline - clock.nanoTime();
            if (remaining <= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            // Poll, because two actors that stop concurrently may each see the other and skip the wake-up.
            platform.dispatcher().park(Math.min(remaining, CLOSED_CHECK_NANOS));
        }
        return true;
    }

    /** Called when a top-level actor has stopped and was removed from the registry. */
    void actorStopped() {
        // A missed wake-up is harmless, because the closing thread polls.
        if (closingThread != null && actors.isEmpty()) {
            wakeClosingThread();
        }
    }

    /** Lists the actors that hold up the shutdown, starting with the running handlers. */
    private String remainingActors() {
        var running = platform.dispatcher().running().stream().map(Task::toString);
        var topLevel = actors.all().stream().map(Cell::toString);
        return Stream.concat(running, topLevel).distinct().limit(MAX_LOGGED).collect(Collectors.joining(", "));
    }

    /** Not a constant, because initializing a logger takes longer than starting a system. */
    private static Logger log() {
        return LoggerFactory.getLogger(SystemShutdown.class);
    }
}
