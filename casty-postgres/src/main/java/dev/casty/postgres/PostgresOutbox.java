package dev.casty.postgres;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.journal.JournalException;
import dev.casty.journal.KeyedMessages;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Migrator;
import dev.casty.postgres.database.Schema;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.outbox.EnqueuingTarget;
import dev.casty.postgres.outbox.OutboxPoller;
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
 * and dead letters. Start one outbox in each process, and close it before the system. It holds one connection.
 *
 * @since 0.1.0
 */
public final class PostgresOutbox implements AutoCloseable {
    private final String table;
    private final KeyedMessages messages;
    private final OutboxPoller poller;

    private PostgresOutbox(String table, KeyedMessages messages, OutboxPoller poller) {
        this.table = table;
        this.messages = messages;
        this.poller = poller;
    }

    /**
     * Creates the table if it is missing, and starts relaying its messages. Blocks while it connects.
     *
     * @param journal the instance with which the system was started
     * @throws IllegalArgumentException if no system has been started with this journal
     * @throws JournalException if the database is unavailable, or if the table is missing and
     *     {@linkplain PostgresJournal#migrate must not be created}
     */
    public static PostgresOutbox start(PostgresJournal journal, ActorSystem system) {
        var outbox = open(journal, system);
        outbox.startRelay();
        return outbox;
    }

    /** Like {@link #start}, but this process only enqueues messages until {@link #startRelay} is called. */
    public static PostgresOutbox open(PostgresJournal journal, ActorSystem system) {
        var messages = new KeyedMessages(system);
        if (!Objects.requireNonNull(journal, "journal").wasOpened()) {
            throw new IllegalArgumentException("journal must be the instance with which the system was started, but "
                    + journal + " was never opened");
        }
        var connector = new Connector(journal.database());
        try {
            var connection = connectAndMigrate(connector, journal.migrates());
            var poller = new OutboxPoller(
                    system, connector, connection, journal.database().timeout());
            return new PostgresOutbox(connection.tables().name("outbox"), messages, poller);
        } catch (SQLException e) {
            throw new JournalException("the outbox of " + journal + " can't be opened: " + SqlErrorKind.describe(e), e);
        }
    }

    private static DatabaseConnection connectAndMigrate(Connector connector, boolean migrates) throws SQLException {
        var connection = connector.connect();
        try {
            new Migrator(connection).requireOutbox(migrates);
            return connection;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns the idempotent DDL of the outbox table, for the journal's schema and prefix. */
    public static String script(PostgresJournal journal) {
        return new Schema(journal.database().tables()).outbox();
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
     *   <li>{@link IllegalStateException} if the connection is in auto-commit mode;
     *   <li>{@link IllegalArgumentException} if the message is not serializable or exceeds 256 KiB, or if the receiver
     *       or a ref in the message is not a keyed actor of the system;
     *   <li>{@link JournalException}, caused by the {@link SQLException}, if the statement fails. Roll back.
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
        return (R) type.ref(new EnqueuingTarget(connection, table, messages, ref));
    }

    /** Polls the table now instead of within 200 ms. Call it after a commit to reduce latency. Does not block. */
    public void wake() {
        poller.wake();
    }

    /**
     * Returns the number of committed messages that have not become deliveries yet. Like the other measurements, it is
     * refreshed about every two seconds while this process relays and reaches the database. Does not block.
     */
    public long pendingMessages() {
        return poller.statistics().rows();
    }

    /** Returns how many of the {@link #pendingMessages} have failed because the application can't read them. */
    public long unreadableMessages() {
        return poller.statistics().failedRows();
    }

    /** Returns the age of the oldest of the {@link #pendingMessages}, or zero if there are none. */
    public Duration oldestMessageAge() {
        return poller.statistics().oldest();
    }

    /**
     * Stops relaying, which takes at most the journal's timeout. Messages that remain in the table, or are enqueued
     * later, are relayed by another process or after the next start.
     */
    @Override
    public void close() {
        poller.close();
    }
}
