package dev.casty.postgres;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.journal.JournalException;
import dev.casty.journal.KeyedMessages;
import dev.casty.postgres.budget.ConnectionQuota;
import dev.casty.postgres.catalog.CatalogScript;
import dev.casty.postgres.database.DatabaseCheck;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.migration.Migrator;
import dev.casty.postgres.outbox.EnqueuingTarget;
import dev.casty.postgres.outbox.EnqueuingTarget.Destination;
import dev.casty.postgres.outbox.OutboxCensus.Count;
import dev.casty.postgres.outbox.OutboxPoller;
import dev.casty.postgres.outbox.OutboxSequence;
import dev.casty.postgres.outbox.ReceiverIndex;
import dev.casty.spi.GeneratedRef;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;

/**
 * A transactional outbox, which sends messages to durable keyed actors as part of the application's own database
 * transaction. A message takes effect exactly once if the transaction commits, and never otherwise. Thread-safe.
 *
 * <p>Messages are rows of {@code casty_outbox}, next to the journal's tables. After the commit they become
 * {@linkplain dev.casty.ActorContext#deliverTo deliveries} of the actor {@code casty_outbox}, with the usual retries
 * and dead letters. Messages to a receiver that is slow or failing wait in the table.
 *
 * <p>Start one outbox in each process, and close it before the system. It holds one connection. While it relays, it
 * adds a warning to {@link ActorSystem#health} if messages are stuck or the table can't be read.
 *
 * @since 0.1.0
 */
public final class PostgresOutbox implements AutoCloseable {
    private static final long UNKNOWN = -1;

    private final Destination destination;
    private final KeyedMessages messages;
    private final OutboxPoller poller;
    private final ConnectionQuota.Permit permit;

    private PostgresOutbox(
            Destination destination, KeyedMessages messages, OutboxPoller poller, ConnectionQuota.Permit permit) {
        this.permit = permit;
        this.destination = destination;
        this.messages = messages;
        this.poller = poller;
    }

    /**
     * Creates the table if it is missing, and starts relaying its messages. Blocks while it connects.
     *
     * @param journal the instance with which the system was started
     * @throws IllegalArgumentException if no system has been started with this journal, or if its
     *     {@link PostgresJournal#maxConnections} leaves no connection for an outbox
     * @throws JournalException if the database is unavailable, if its user may not read and delete rows, or if the
     *     table is missing and {@linkplain PostgresJournal#migrate must not be created}
     */
    public static PostgresOutbox start(PostgresJournal journal, ActorSystem system) {
        var outbox = open(journal, system, OutboxPoller.PURPOSE);
        outbox.startRelay();
        return outbox;
    }

    /** Like {@link #start}, but this process only enqueues messages until {@link #startRelay} is called. */
    public static PostgresOutbox open(PostgresJournal journal, ActorSystem system) {
        return open(journal, system, Purpose.onPrimary());
    }

    private static PostgresOutbox open(PostgresJournal journal, ActorSystem system, Purpose purpose) {
        var budget = Objects.requireNonNull(journal, "journal").budget();
        try {
            var permit = budget.reserveForOutbox();
            try {
                return connect(journal, system, purpose, budget.queries(), permit);
            } catch (SQLException | RuntimeException | Error e) {
                permit.release();
                throw e;
            }
        } catch (SQLException e) {
            throw new JournalException("the outbox of " + journal + " can't be opened: " + SqlErrorKind.describe(e), e);
        }
    }

    private static PostgresOutbox connect(
            PostgresJournal journal,
            ActorSystem system,
            Purpose purpose,
            ConnectionQuota forChecks,
            ConnectionQuota.Permit permit)
            throws SQLException {
        var messages = new KeyedMessages(system);
        var sequence = new OutboxSequence();
        var connector = journal.connector(purpose).andThen(sequence::reconcile);
        var checks = DatabaseConnection.within(forChecks, connector::connect);
        var database = new DatabaseCheck(checks);
        var connection = connector.connect(first -> {
            new Migrator(first, journal.migrates()).requireOutbox();
            ReceiverIndex.createIfMissing(first, journal.migrates());
            database.identify(first);
        });
        var poller = new OutboxPoller(
                system,
                journal.connector(OutboxPoller.PURPOSE).andThen(sequence::reconcile),
                connection,
                sequence,
                journal.database().timeout(),
                journal::isSuperseded);
        var destination = new Destination(connection.tables(), checks, database, sequence, poller::expectMessage);
        return new PostgresOutbox(destination, messages, poller, permit);
    }

    /** Returns the idempotent DDL of the outbox table, for the journal's schema and prefix. */
    public static String script(PostgresJournal journal) {
        return CatalogScript.outbox(journal.database().tables());
    }

    /** Starts relaying after {@link #open}. Does not block; further calls do nothing. */
    public void startRelay() {
        poller.start();
    }

    /**
     * Returns a ref whose {@code send} methods enqueue a message in the connection's current transaction. The ref never
     * commits or closes the connection, and can't be asked. {@code send} blocks for one {@code INSERT}, and throws:
     *
     * <ul>
     *   <li>{@link IllegalStateException} if the connection is in auto-commit mode, or leads to another database than
     *       the journal's;
     *   <li>{@link IllegalArgumentException} if the message is not serializable or exceeds 256 KiB, or if the receiver
     *       or a ref in the message is not a keyed actor of the system;
     *   <li>{@link JournalException}, caused by the {@link SQLException}, if the statement fails, or if the
     *       table's sequence is behind after a move and can't be advanced. Roll back.
     * </ul>
     *
     * @param connection a connection to the journal's database
     * @throws IllegalArgumentException if the receiver's class is not {@code @Durable} and {@code @Keyed}
     */
    @SuppressWarnings("unchecked") // the new ref has the same actor type as the receiver
    public <R extends ActorRef> R deliverTo(Connection connection, R receiver) {
        Objects.requireNonNull(connection, "connection");
        var ref = GeneratedRef.of(receiver);
        var type = ref.actorType();
        if (!type.durable() || type.key() == null) {
            throw new IllegalArgumentException(
                    "the receiver of an outbox message must be @Durable and @Keyed, but was " + receiver);
        }
        return (R) type.ref(new EnqueuingTarget(connection, destination, messages, ref));
    }

    /**
     * Polls the table now. Call it after a commit to reduce latency. Otherwise the next poll comes within 200 ms if
     * this process has just enqueued a message, and within 5 s after an idle minute. Does not block.
     */
    public void wake() {
        poller.wake();
    }

    /**
     * Returns the number of committed messages that have not become deliveries yet, or -1 if that is unknown because
     * this process isn't relaying or can't read the table. Like the other measurements, it is refreshed about every two
     * seconds, and less often if the table is very large or has long been empty. Does not block.
     */
    public long pendingMessages() {
        return poller.census().current().map(Count::rows).orElse(UNKNOWN);
    }

    /** Returns how many of the {@link #pendingMessages} the application can't read, or -1 if that is unknown. */
    public long unreadableMessages() {
        return poller.census().current().map(Count::failedRows).orElse(UNKNOWN);
    }

    /**
     * Returns the age of the oldest of the {@link #pendingMessages}, or zero if there are none. While that is unknown,
     * the result grows as if the last measurement had found a message that is still waiting.
     */
    public Duration oldestMessageAge() {
        return poller.census().oldestAge();
    }

    /**
     * Stops relaying, which takes at most the journal's timeout. Messages that remain in the table, or are enqueued
     * later, are relayed by another process or after the next start.
     */
    @Override
    public void close() {
        poller.close();
        permit.release();
    }
}
