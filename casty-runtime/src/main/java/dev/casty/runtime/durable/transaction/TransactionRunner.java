package dev.casty.runtime.durable.transaction;

import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.EffectHolder;
import dev.casty.runtime.actor.host.TransactionObserver;
import dev.casty.runtime.actor.host.TransactionObserver.Outcome;
import dev.casty.runtime.actor.send.ReadOnlyRule;
import dev.casty.runtime.actor.send.SendingActor;
import dev.casty.runtime.actor.send.TransactionBlock;
import dev.casty.runtime.actor.turn.RequestOutcome;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.durable.transaction.Coordinator.Ending;
import dev.casty.runtime.durable.transaction.HoldRequest.Attempt;
import dev.casty.runtime.time.ExponentialBackoff;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.OnceKey;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionAbortedException;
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
    private static final long MIN_BACKOFF_MILLIS = 10;
    private static final long MAX_BACKOFF_MILLIS = 500;

    /** The longest remaining time that an ask carries to another node. */
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(Integer.MAX_VALUE);

    /** An estimate for a waiting transaction, most of which is the stack of its caller's virtual thread. */
    private static final int PENDING_BYTES = 8 << 10;

    @Override
    public TransactionBuilder once(String requestId) {
        var _ = OnceKey.of(requestId); // validates it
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
        var observer = caller == null ? null : caller.transactionObserver();
        var attempts = new Attempts(observer);
        return transactions.observe(() -> attempts.run(block));
    }

    /** One call of the block, with its retries. */
    private final class Attempts {
        private final Waits waits = transactions.holds().waits;
        private final List<String> paths =
                participants.stream().map(GeneratedRef::path).toList();

        private final long nanos = Math.min(BlockingAsk.saturatedNanos(limit), MAX_NANOS);
        private final long deadlineNanos;
        private final @Nullable TransactionObserver observer;

        /** How long before this call the transaction may have been committed, or 0. */
        private final long ageMillis;

        private Outcome outcome = Outcome.ABORTED;

        Attempts(@Nullable TransactionObserver observer) {
            this.observer = observer;
            ageMillis = observer == null ? ageInHandler() : observer.beforeTransaction(id);
            deadlineNanos = waits.nanoTime() + nanos;
        }

        private long ageInHandler() {
            if (id.isEmpty()
                    || !(Runner.currentTask() instanceof SendingActor actor)
                    || !actor.input().way().isRetried()) {
                return 0;
            }
            long millis = actor.beforeTransaction(id, this::requestOutcome);
            ReadOnlyRule.reportIfForgotten(
                    actor, (ActorEndpoint) participants.getFirst().target(), millis);
            return millis;
        }

        /** A transaction has no id to renew, so its refusal counts like an abort. */
        private RequestOutcome requestOutcome() {
            return outcome == Outcome.ABORTED || outcome == Outcome.REFUSED
                    ? RequestOutcome.UNHANDLED
                    : RequestOutcome.UNKNOWN;
        }

        <T extends @Nullable Object> T run(Function<Transaction, T> block) {
            RuntimeException thrown = null;
            try {
                return observer == null && !Entrance.isForRetriedHandler() ? repeatIfRoom(block) : repeat(block);
            } catch (RuntimeException e) {
                thrown = e;
                throw e;
            } finally {
                if (observer != null) {
                    observer.afterTransaction(outcome, thrown);
                }
            }
        }

        private <T extends @Nullable Object> T repeatIfRoom(Function<Transaction, T> block) {
            var pending = transactions.holds().system.pendingRequests();
            if (!pending.reserve(paths, PENDING_BYTES)) {
                record(Ending.INTERRUPTED);
                transactions.publishShed(participants.getFirst());
                throw new TransactionAbortedException(
                        "this run of the transaction was not started, because too many requests are waiting on this"
                                + " node: retry later",
                        null,
                        true);
            }
            try {
                return repeat(block);
            } finally {
                pending.release(paths, PENDING_BYTES);
            }
        }

        private <T extends @Nullable Object> T repeat(Function<Transaction, T> block) {
            var backoff = ExponentialBackoff.ofMillis(MIN_BACKOFF_MILLIS, MAX_BACKOFF_MILLIS);
            while (true) {
                var entrance = new Entrance(transactions, participants, id, deadlineNanos);
                var coordinator =
                        new Coordinator(transactions, entrance, participants, newAttempt(), deadlineNanos, observer);
                try {
                    return coordinator.run(block);
                } catch (RuntimeException e) {
                    if (!retries(coordinator.ending(), backoff.currentNanos())) {
                        throw explain(e, coordinator.ending());
                    }
                } finally {
                    entrance.leave(coordinator.ending() == Ending.COMMITTED);
                    record(coordinator.ending());
                }
                waits.await(new CompletableFuture<>(), waits.nanoTime() + backoff.nextNanos());
            }
        }

        private Attempt newAttempt() {
            boolean isRepetition = ageMillis > 0 || outcome == Outcome.IN_DOUBT;
            long retryMillis = isRepetition ? ageMillis + TimeUnit.NANOSECONDS.toMillis(nanos) + 1 : 0;
            // A simulation repeats its random numbers after a restart, so the time is mixed in.
            long number = waits.platform().random().nextLong() + waits.nanoTime();
            return new Attempt(number, transactions.holds().node, id, retryMillis, followsQueued());
        }

        private boolean followsQueued() {
            // An abort restarts an actor with derived fields, which another transaction's failure must not cause.
            return transactions.holds().haveOneQueue()
                    && participants.stream().noneMatch(each -> each.actorType().mayHoldDerivedState());
        }

        private boolean retries(Ending ending, long backoffNanos) {
            return !id.isEmpty()
                    && (ending == Ending.INTERRUPTED || ending == Ending.IN_DOUBT)
                    && deadlineNanos - waits.nanoTime() > backoffNanos
                    && !Thread.currentThread().isInterrupted();
        }

        /** After an attempt that is in doubt, only a refusal shows that nothing has changed. */
        private RuntimeException explain(RuntimeException last, Ending ending) {
            return outcome != Outcome.IN_DOUBT
                            || ending == Ending.REFUSED
                            || last instanceof TransactionInDoubtException
                    ? last
                    : Coordinator.inDoubt("its retry has failed: " + last.getMessage(), last);
        }

        private void record(Ending ending) {
            transactions.count(ending);
            outcome = switch (ending) {
                case COMMITTED -> Outcome.COMMITTED;
                case REFUSED -> Outcome.REFUSED;
                case IN_DOUBT -> Outcome.IN_DOUBT;
                case ABORTED, INTERRUPTED -> outcome;
            };
        }
    }
}
