package dev.casty.spring;

import dev.casty.ActorRef;
import dev.casty.postgres.PostgresOutbox;
import dev.casty.spi.GeneratedRef;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Sends messages to durable keyed actors as part of the current JDBC or JPA transaction. A message takes effect exactly
 * once if the transaction commits, and never otherwise. The bean exists if {@code casty.postgres.outbox} is true.
 * Thread-safe.
 *
 * @see PostgresOutbox
 * @since 0.1.0
 */
public final class TransactionalOutbox {
    private final Supplier<PostgresOutbox> outbox;
    private final DataSource dataSource;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    TransactionalOutbox(Supplier<PostgresOutbox> outbox, DataSource dataSource) {
        this.outbox = outbox;
        // Transaction managers bind the connection to the proxy's target.
        this.dataSource = dataSource instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource(), "targetDataSource")
                : dataSource;
    }

    /**
     * Returns a ref whose {@code send} methods enqueue a message in the current transaction. They throw
     * {@link IllegalTransactionStateException} once that transaction has ended, and {@link PostgresOutbox#deliverTo}
     * lists their other exceptions. A message from a callback that runs after the commit is committed separately.
     *
     * @throws IllegalTransactionStateException if this thread has no writable transaction on the application's primary
     *     {@code DataSource}
     * @throws IllegalArgumentException if the receiver's class is not {@code @Durable} and {@code @Keyed}
     */
    @SuppressWarnings("unchecked") // the new ref has the same actor type as the receiver
    public <R extends ActorRef> R deliverTo(R receiver) {
        var holder = currentConnection(receiver);
        var opened = outbox.get();
        var transaction = OutboxSynchronization.of(dataSource, holder, opened::wake, hasWarned);
        var enqueuing = GeneratedRef.of(opened.deliverTo(transaction.connection(), receiver));
        return (R) enqueuing.actorType().ref(transaction.guard(enqueuing.target()));
    }

    private ConnectionHolder currentConnection(ActorRef receiver) {
        // A @TransactionalEventListener still sees the completed transaction as active, but without synchronization.
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            throw refusal(
                    receiver,
                    "no transaction is active. Use a @Transactional method that is called from another"
                            + " bean, or a TransactionTemplate");
        }
        if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            throw refusal(receiver, "the transaction is read-only");
        }
        if (!(TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder)) {
            throw refusal(
                    receiver,
                    "the transaction has no JDBC connection from the primary DataSource. Use that"
                            + " DataSource's JdbcTransactionManager or JpaTransactionManager");
        }
        return holder;
    }

    static IllegalTransactionStateException refusal(Object receiver, String reason) {
        return new IllegalTransactionStateException(
                "A message to " + receiver + " can't be enqueued, because " + reason);
    }
}
