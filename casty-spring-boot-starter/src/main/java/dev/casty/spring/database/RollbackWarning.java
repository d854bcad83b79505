package dev.casty.spring.database;

import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns, once for each message class, when a Spring transaction is rolled back after it has sent a message to an actor, whose
 * change stays. Loaded only if spring-tx is present.
 */
public final class RollbackWarning implements MessageListener {
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    @Override
    public boolean sampled() {
        return true;
    }

    @Override
    public @Nullable Object sent(MessageInfo message) {
        if (TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && !reported.contains(message.name())) {
            // Spring keeps a set, so a transaction has one for each message class.
            TransactionSynchronizationManager.registerSynchronization(new Sent(message.name(), reported));
        }
        return null;
    }

    private record Sent(String message, Set<String> reported) implements TransactionSynchronization {
        /** The shared set changes, so it must not be hashed. */
        @Override
        public int hashCode() {
            return message.hashCode();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Sent sent && sent.message.equals(message);
        }

        @Override
        public void afterCompletion(int status) {
            if (status == STATUS_ROLLED_BACK && reported.add(message)) {
                LoggerFactory.getLogger(RollbackWarning.class)
                        .warn(
                                "A transaction was rolled back after it had sent {}, but an actor's changes are not"
                                    + " part of it, and stay. If that message changes anything, send it through the"
                                    + " TransactionalOutbox, or before the transaction with once(id). This is logged"
                                    + " once for each message class",
                                message);
            }
        }
    }
}
