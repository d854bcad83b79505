package dev.casty.runtime.durable.transaction;

import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.host.EffectHolder;
import dev.casty.runtime.actor.send.TransactionBlock;
import dev.casty.runtime.durable.transaction.Coordinator.Ending;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.OnceKey;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionBuilder;
import dev.casty.transaction.TransactionInDoubtException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the attempts of a transaction. Only an idempotent one gets more than one.
 *
 * @param participants distinct, and in the order of their keys
 * @param id the id of an idempotent transaction, or an empty string
 */
record TransactionRunner(Transactions transactions, List<GeneratedRef> participants, String id, Duration limit)
        implements TransactionBuilder {
    private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The longest remaining time that an ask carries to another node. */
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(Integer.MAX_VALUE);

    @Override
    public TransactionBuilder once(String requestId) {
        var unused = OnceKey.of(requestId); // validates it
        return new TransactionRunner(transactions, participants, requestId, limit);
    }

    @Override
    public TransactionBuilder timeout(Duration timeout) {
        if (!Objects.requireNonNull(timeout, "timeout").isPositive()) {
            throw new IllegalArgumentException("the timeout must be positive, but was " + timeout);
        }
        return new TransactionRunner(transactions, participants, id, timeout);
    }

    @Override
    public <T extends @Nullable Object> T call(Function<Transaction, T> block) {
        Objects.requireNonNull(block, "block");
        if (TransactionBlock.isRunning()) {
            throw new IllegalStateException(
                    "transactions can't be nested: add the participants to the outer one, and pass its"
                            + " Transaction on");
        }
        var caller = EffectHolder.current();
        if (caller != null) {
            caller.beforeBlocking(); // throws if the calling handler is itself part of a transaction
            caller.afterBlocking();
        }
        return transactions.observe(() -> runAttempts(block));
    }

    private <T extends @Nullable Object> T runAttempts(Function<Transaction, T> block) {
        var waits = transactions.holds().waits;
        long nanos = Math.min(BlockingAsk.saturatedNanos(limit), MAX_NANOS);
        long deadline = waits.nanoTime() + nanos;
        boolean isInDoubt = false;
        for (long backoff = MIN_BACKOFF_NANOS; ; backoff = Math.min(2 * backoff, MAX_BACKOFF_NANOS)) {
            var attempt = transactions.newAttempt(id, isInDoubt ? TimeUnit.NANOSECONDS.toMillis(nanos) + 1 : 0);
            var coordinator = new Coordinator(transactions, participants, attempt, deadline);
            try {
                return coordinator.run(block);
            } catch (RuntimeException e) {
                var ending = coordinator.ending();
                isInDoubt |= ending == Ending.IN_DOUBT;
                boolean retries = attempt.hasId()
                        && (ending == Ending.INTERRUPTED || ending == Ending.IN_DOUBT)
                        && deadline - waits.nanoTime() > backoff
                        && !Thread.currentThread().isInterrupted();
                if (!retries) {
                    throw !isInDoubt || ending == Ending.REFUSED || e instanceof TransactionInDoubtException
                            ? e
                            : Coordinator.inDoubt("its retry has failed: " + e.getMessage(), e);
                }
            } finally {
                transactions.count(coordinator.ending());
            }
            waits.await(new CompletableFuture<>(), waits.nanoTime() + backoff);
        }
    }
}
