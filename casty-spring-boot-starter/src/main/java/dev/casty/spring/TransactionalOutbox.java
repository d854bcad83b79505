package dev.casty.spring;

import dev.casty.ActorRef;
import dev.casty.postgres.PostgresOutbox;
import java.sql.Connection;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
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

    /** One instance, which Spring registers only once for each transaction. */
    private final TransactionSynchronization wakeAfterCommit = new TransactionSynchronization() {
        @Override
        public void afterCommit() {
            outbox.get().wake();
        }
    };

    TransactionalOutbox(Supplier<PostgresOutbox> outbox, DataSource dataSource) {
        this.outbox = outbox;
        // Transaction managers bind the connection to the proxy's target.
        this.dataSource = dataSource instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource(), "targetDataSource")
                : dataSource;
    }

    /**
     * Returns a ref whose {@code send} methods enqueue a message in the current transaction. Don't use the ref outside
     * that transaction. {@link PostgresOutbox#deliverTo} lists the exceptions of {@code send}.
     *
     * @throws IllegalTransactionStateException if this thread has no writable transaction on the application's primary
     *     {@code DataSource}
     * @throws IllegalArgumentException if the receiver's class is not {@code @Durable} and {@code @Keyed}
     */
    public <R extends ActorRef> R deliverTo(R receiver) {
        var connection = currentConnection(receiver);
        var enqueuing = outbox.get().deliverTo(connection, receiver);
        TransactionSynchronizationManager.registerSynchronization(wakeAfterCommit);
        return enqueuing;
    }

    private Connection currentConnection(ActorRef receiver) {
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
        return holder.getConnection();
    }

    private static IllegalTransactionStateException refusal(ActorRef receiver, String reason) {
        return new IllegalTransactionStateException(
                "A message to " + receiver + " can't be enqueued, because " + reason);
    }
}
