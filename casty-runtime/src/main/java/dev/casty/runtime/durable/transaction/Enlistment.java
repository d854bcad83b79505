package dev.casty.runtime.durable.transaction;

import dev.casty.AskCycleException;
import dev.casty.AskException;
import dev.casty.codec.CodecException;
import dev.casty.journal.Receipt;
import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.send.Sending;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.transaction.HoldRequest.Attempt;
import dev.casty.runtime.durable.transaction.HoldRequest.Grant;
import dev.casty.runtime.durable.transaction.StepResult.Failed;
import dev.casty.runtime.durable.transaction.StepResult.Kind;
import dev.casty.spi.GeneratedRef;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A coordinator's connection to one participant. Confined to the coordinator's thread, except for {@link #end} and {@link #settle}. */
final class Enlistment {
    final String path;
    final ActorEndpoint endpoint;

    private final GeneratedRef ref;
    private final Transactions transactions;
    private final Holds holds;
    private final Entrance entrance;
    private final Attempt attempt;
    private final long deadlineNanos;
    private final StepFormat format;

    /** The node that has granted the hold, or null. */
    private @Nullable String holder;

    /** Empty unless the hold ends when the commit is queued. */
    private List<Receipt> receipts = List.of();

    /** A step whose result may not have arrived yet. */
    record Sent(Step step, CompletableFuture<Portable<StepResult>> result) {}

    Enlistment(Transactions transactions, Entrance entrance, GeneratedRef ref, Attempt attempt, long deadlineNanos) {
        this.ref = ref;
        this.entrance = entrance;
        this.transactions = transactions;
        this.attempt = attempt;
        this.deadlineNanos = deadlineNanos;
        holds = transactions.holds();
        endpoint = (ActorEndpoint) ref.target();
        path = ref.path();
        format = holds.formatOf(ref.actorType(), path);
    }

    /** Whether the participant's class declares this exception as a refusal. */
    boolean declares(RuntimeException thrown) {
        return format.type().isRefusal(thrown);
    }

    /** See {@link StartAsks#mayAsk}. */
    boolean mayAskAtStart(Enlistment other) {
        return StartAsks.mayAsk(ref, other.ref);
    }

    boolean isHeld() {
        return holder != null;
    }

    /** Performs a step, after taking the hold if necessary. Blocks. */
    StepResult perform(Step step) {
        return isHeld() ? await(send(step)) : acquire(step);
    }

    private StepResult acquire(Step step) {
        long startNanos = holds.waits.nanoTime();
        if (deadlineNanos - startNanos <= 0) {
            return timedOut();
        }
        transactions.beginWait();
        try {
            return entrance.acquire(path, step instanceof Step.WaitForQuery, () -> requestHold(step));
        } finally {
            transactions.endWait(holds.waits.nanoTime() - startNanos);
        }
    }

    private StepResult requestHold(Step step) {
        var timeout = Duration.ofNanos(Math.max(1, deadlineNanos - holds.waits.nanoTime()));
        try {
            var ask = new BlockingAsk(new HoldRequest(attempt, portable(step)), endpoint, holds.system, timeout);
            var grant = (Grant) Objects.requireNonNull(Sending.await(ask, endpoint), "grant");
            holder = grant.node();
            return decode(step, grant.result());
        } catch (AskException e) {
            return notGranted(e);
        }
    }

    private Failed notGranted(AskException failure) {
        if (holds.waits.nanoTime() - deadlineNanos >= 0) {
            return new Failed(
                    Kind.TEMPORARY,
                    path + " was not available before the timeout. It may be slow, or wait for an"
                            + " actor that this transaction holds",
                    failure);
        } else if (holds.isUnknownMessage(failure)) {
            return new Failed(
                    Kind.PERMANENT, path + " is on a node that lacks its class: deploy it to all nodes first", failure);
        }
        boolean mayRecover = RetryingRequest.isTemporary(failure)
                && !(failure instanceof AskCycleException)
                && !Thread.currentThread().isInterrupted();
        return new Failed(
                mayRecover ? Kind.TEMPORARY : Kind.PERMANENT,
                path + " could not be held: " + failure.getMessage(),
                failure);
    }

    /** Sends a step to a participant that is held. */
    Sent send(Step step) {
        try {
            var key = new Holds.Key(attempt.number(), path);
            return new Sent(step, holds.send(Objects.requireNonNull(holder, "holder"), key, portable(step)));
        } catch (RuntimeException e) { // from a codec
            return new Sent(step, CompletableFuture.failedFuture(new CodecException(Descriptions.describe(e), e)));
        }
    }

    StepResult await(Sent sent) {
        var result = sent.result();
        if (!holds.waits.await(result, deadlineNanos)) {
            return Thread.currentThread().isInterrupted()
                    ? new Failed(Kind.PERMANENT, "the thread was interrupted while it waited for " + path, null)
                    : timedOut();
        } else if (!result.isCompletedExceptionally()) {
            return decode(sent.step(), result.resultNow());
        } else if (holds.waits.nanoTime() - deadlineNanos >= 0) {
            return timedOut();
        }
        var cause = result.exceptionNow();
        return new Failed(
                cause instanceof CodecException ? Kind.PERMANENT : Kind.TEMPORARY,
                path + " did not complete its part: " + cause.getMessage(),
                cause);
    }

    private StepResult decode(Step step, Portable<StepResult> result) {
        try {
            var value = result.value(bytes -> format.readResult(step, bytes));
            if (value instanceof StepResult.Confirmed confirmed) {
                receipts = confirmed.receipts();
            }
            return value;
        } catch (RuntimeException e) { // from a codec, or from the constructor of the reply
            return new Failed(Kind.PERMANENT, "the answer of " + path + " can't be used: " + e.getMessage(), e);
        }
    }

    private Failed timedOut() {
        return new Failed(
                Kind.TEMPORARY,
                "it reached its timeout before " + path + " had completed its part. Keep slow work out"
                        + " of the block, because the participants wait for it",
                null);
    }

    /** Releases the hold, if there is one. Doesn't block, and may be called on any thread once no other step follows. */
    void end(Step.Outcome outcome) {
        if (isHeld()) {
            send(new Step.End(outcome));
        }
    }

    /** Called once the journal has the commit. */
    void queued() {
        if (!receipts.isEmpty()) {
            end(Step.Outcome.QUEUED);
        }
    }

    /** Passes on the outcome of a commit that the journal has got. */
    void settle(Step.Outcome outcome) {
        if (receipts.isEmpty()) {
            end(outcome);
        } else if (outcome == Step.Outcome.COMMITTED) {
            receipts.forEach(Receipt::safe);
        } else {
            receipts.forEach(each -> each.failed(HeldState.failureOf(outcome)));
        }
    }

    private Portable<Step> portable(Step step) {
        return new Portable<>(step, format::write);
    }
}
