package dev.casty.postgres.outbox;

import dev.casty.ActorSystem;
import dev.casty.Cancellable;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.database.Purpose.Privilege;
import dev.casty.postgres.database.Reconnecting;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.runtime.actor.host.HealthChecks;
import dev.casty.runtime.time.BackgroundLoop;
import dev.casty.runtime.time.IdleBackoff;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The thread that runs one process's transfers, and counts the table in between. Thread-safe. */
public final class OutboxPoller implements AutoCloseable {
    /** The requirements for the relay's connection. */
    public static final Purpose PURPOSE = Purpose.onPrimary()
            .requiring("outbox", Privilege.SELECT, Privilege.DELETE)
            .requiring("writer", Privilege.SELECT)
            .wanting("outbox", "an unreadable outbox message delays other receivers", Privilege.UPDATE);

    /** Two of these pauses are well within the time for which a count stays valid. */
    private static final Duration MAX_IDLE_PAUSE = Duration.ofSeconds(5);

    private final ActorSystem system;
    private final Duration timeout;
    private final BooleanSupplier isSuperseded;
    private final BackgroundLoop loop = new BackgroundLoop("casty-postgres-outbox", this::poll);
    private final OutboxCensus census = new OutboxCensus(System::nanoTime);
    private final IdleBackoff idle =
            new IdleBackoff(Duration.ofMillis(PollPacer.POLL_MILLIS), MAX_IDLE_PAUSE, System::nanoTime);
    private final OutboxMonitor monitor;
    private final OutboxSequence sequence;
    private Cancellable healthCheck = () -> {};
    private volatile boolean isStarted;
    private volatile long lastEnqueueNanos = System.nanoTime();

    // Confined to the thread.
    private final Reconnecting<DatabaseConnection> connections;
    private final OutboxTransfer transfer;
    private final PollPacer pacer = new PollPacer();
    private @Nullable SqlOutboxTable table;

    /** Takes ownership of the connection {@code first}, and blocks while it counts the first rows. */
    public OutboxPoller(
            ActorSystem system,
            Connector connector,
            DatabaseConnection first,
            OutboxSequence sequence,
            Duration timeout,
            BooleanSupplier isSuperseded) {
        this.isSuperseded = isSuperseded;
        this.sequence = sequence;
        this.system = system;
        this.timeout = timeout;
        monitor = new OutboxMonitor(first.tables().name("outbox"), census, System::nanoTime);
        connections = new Reconnecting<>(first, connector::connect);
        transfer = new OutboxTransfer(system);
        loop.onExit(connections::close);
        census.advance(first);
    }

    /** Starts the thread, unless it has been started or closed. */
    public synchronized void start() {
        if (!isStarted && !loop.isStopped()) {
            if (system instanceof HealthChecks checks) {
                healthCheck =
                        checks.addHealthCheck(() -> Stream.concat(monitor.health().stream(), sequence.health().stream())
                                .toList());
            }
            isStarted = true;
            loop.wake();
        }
    }

    /** Notes that a transaction has enqueued a message, and may commit it at any time. */
    public void expectMessage() {
        lastEnqueueNanos = System.nanoTime();
        if (idle.reset()) {
            wake();
        }
    }

    public void wake() {
        if (isStarted) {
            loop.wake();
        }
    }

    public OutboxCensus census() {
        return census;
    }

    /** Runs one step, and returns the nanoseconds to wait before the next. */
    private long poll() {
        try {
            var connection = connections.get(System.nanoTime() + timeout.toNanos());
            try {
                return TimeUnit.MILLISECONDS.toNanos(step(connection));
            } finally {
                census.advance(connection);
                monitor.logCensus();
            }
        } catch (SQLException e) {
            connections.drop(e);
            table = null;
            backOff(SqlErrorKind.describe(e));
        } catch (RuntimeException | Error e) { // if this thread ended, messages would pile up unnoticed
            backOff(e.toString());
        }
        return 0;
    }

    private long step(DatabaseConnection connection) throws SQLException {
        if (table == null) {
            table = new SqlOutboxTable(connection);
        }
        sequence.recheck(connection);
        long start = System.nanoTime();
        if (isSuperseded.getAsBoolean() && start - lastEnqueueNanos > MAX_IDLE_PAUSE.toNanos()) {
            return PollPacer.POLL_MILLIS; // the newer instance has found this one's messages by now
        }
        var outcome = transfer.step(table, UUID.randomUUID());
        connections.succeeded();
        monitor.transferSucceeded();
        long pauseMillis = pacer.pauseMillis(outcome, System.nanoTime() - start);
        if (outcome == OutboxTransfer.Outcome.IDLE
                && census.current().filter(each -> each.rows() == 0).isPresent()) {
            long idleNanos = idle.pauseNanos();
            census.pace(idleNanos * 3 / 2); // after every second poll
            return TimeUnit.NANOSECONDS.toMillis(idleNanos);
        }
        idle.reset();
        census.pace(0);
        return pauseMillis;
    }

    private void backOff(String cause) {
        if (!loop.isStopped()) {
            monitor.transferFailed(cause);
        }
        loop.sleep(Duration.ofMillis(PollPacer.POLL_MILLIS));
    }

    /** Stops the relay. The next transfer, in any process, continues from wherever this one has stopped. */
    @Override
    public synchronized void close() {
        if (!isStarted && !loop.isStopped()) {
            connections.close();
        }
        healthCheck.cancel();
        loop.stopNow();
        loop.join(timeout);
    }
}
