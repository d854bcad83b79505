package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.journal.JournalException;
import dev.casty.spi.Target;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Follows one transaction for its outbox messages, so that each is either committed or refused. Not thread-safe.
 *
 * <p>While Spring runs the callbacks after a commit, it still reports the transaction as active, and an insert begins a
 * new database transaction that Spring never commits. Whether it survives would depend on the pool's auto-commit
 * setting, so this class commits it. If the transaction's first message is sent from such a callback, that shows only
 * afterwards: the synchronization gets {@link #afterCompletion} without {@link #beforeCompletion}.
 */
final class OutboxSynchronization implements TransactionSynchronization {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionalOutbox.class);

    private final DataSource dataSource;
    private final ConnectionHolder holder;
    private final Connection connection;
    private final Runnable wake;
    private final AtomicBoolean hasWarned;

    private @Nullable Integer completion;
    private boolean hasUncommitted;

    private OutboxSynchronization(
            DataSource dataSource, ConnectionHolder holder, Runnable wake, AtomicBoolean hasWarned) {
        this.dataSource = dataSource;
        this.holder = holder;
        this.wake = wake;
        this.hasWarned = hasWarned;
        connection = holder.getConnection();
    }

    /** Returns the instance for the current transaction, and registers it on first use. */
    static OutboxSynchronization of(
            DataSource dataSource, ConnectionHolder holder, Runnable wake, AtomicBoolean hasWarned) {
        for (var each : TransactionSynchronizationManager.getSynchronizations()) {
            if (each instanceof OutboxSynchronization known && known.holder == holder) {
                return known;
            }
        }
        var created = new OutboxSynchronization(dataSource, holder, wake, hasWarned);
        TransactionSynchronizationManager.registerSynchronization(created);
        return created;
    }

    Connection connection() {
        return connection;
    }

    /** Returns a target that checks the transaction each time it enqueues a message. */
    Target guard(Target enqueuing) {
        return new GuardedTarget(enqueuing);
    }

    /** Runs before the application's callbacks, which may send messages. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCompletion() {
        hasUncommitted = false;
    }

    @Override
    public void afterCommit() {
        wake.run();
    }

    @Override
    public void afterCompletion(int status) {
        completion = status;
        if (status == STATUS_COMMITTED && hasUncommitted) {
            endLateTransaction();
        }
    }

    /** A {@code @Transactional} method that has joined the completed transaction may have asked for a rollback. */
    private void endLateTransaction() {
        try {
            if (connection.getAutoCommit()) {
                return; // Hibernate has restored it, so the messages were sent just before the commit
            } else if (holder.isRollbackOnly()) {
                connection.rollback();
                LOG.error(
                        "Outbox messages that were sent after their transaction's commit have been discarded, because"
                            + " a method that joined that transaction has asked for a rollback. Send them before the"
                            + " commit",
                        new Throwable("the end of that transaction"));
            } else {
                connection.commit();
                wake.run();
                warnOnce();
            }
        } catch (SQLException e) {
            throw new JournalException(
                    "outbox messages that were sent after their transaction's commit can't be committed, and may be"
                            + " lost. Send them before the commit: "
                            + e.getMessage(),
                    e);
        }
    }

    private void warnOnce() {
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "An outbox message was sent after its transaction's commit, so a crash in between would lose it."
                        + " Send it before the commit, for example from a listener with phase BEFORE_COMMIT. This is"
                        + " logged once",
                    new Throwable("the end of that transaction"));
        }
    }

    private final class GuardedTarget implements Target {
        private final Target enqueuing;

        GuardedTarget(Target enqueuing) {
            this.enqueuing = enqueuing;
        }

        @Override
        public void tell(Object message) {
            if (completion == null) {
                enqueuing.tell(message);
                hasUncommitted = true;
            } else if (completion == STATUS_COMMITTED
                    && TransactionSynchronizationManager.getResource(dataSource) == holder
                    && !TransactionSynchronizationManager.isSynchronizationActive()) {
                enqueuing.tell(message); // from an afterCompletion callback, which still has the connection
                endLateTransaction();
            } else {
                throw TransactionalOutbox.refusal(
                        path(), "the transaction of its ref has ended. Call deliverTo again in a new transaction");
            }
        }

        @Override
        public @Nullable Object ask(Object message, @Nullable Duration timeout) {
            return enqueuing.ask(message, timeout);
        }

        @Override
        public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
            return enqueuing.askAsync(message, timeout);
        }

        @Override
        public String path() {
            return enqueuing.path();
        }

        @Override
        public ActorSystem system() {
            return enqueuing.system();
        }
    }
}
