package dev.casty.runtime.durable.transaction;

import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.host.TransactionObserver;
import dev.casty.runtime.actor.send.ReadOnlyRule;
import dev.casty.runtime.actor.send.Sending;
import dev.casty.runtime.actor.send.TransactionBlock;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.turn.CurrentWay;
import dev.casty.runtime.actor.turn.Way;
import dev.casty.runtime.durable.transaction.HoldRequest.Attempt;
import dev.casty.runtime.durable.transaction.StepResult.Confirmed;
import dev.casty.runtime.durable.transaction.StepResult.EarlierRun;
import dev.casty.runtime.durable.transaction.StepResult.Failed;
import dev.casty.runtime.durable.transaction.StepResult.Kind;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.TransactionTarget;
import dev.casty.telemetry.MessageInfo;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionAbortedException;
import dev.casty.transaction.TransactionInDoubtException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a transaction. It takes the holds in the order of the keys as the block needs them, confirms them when the
 * block has ended, and commits the participants' entries together. Confined to the caller's thread.
 */
final class Coordinator implements TransactionTarget {
    private final Transactions transactions;
    private final Attempt attempt;
    private final long deadlineNanos;
    private final @Nullable TransactionObserver observer;
    private final List<Enlistment> participants;
    private final Thread thread = Thread.currentThread();

    /** In the order of their first asks, which becomes that of their events in the log. */
    private final Set<Enlistment> asked = new LinkedHashSet<>();

    private volatile boolean isInBlock;

    /** The exception that has doomed the transaction, or null. */
    private @Nullable RuntimeException doom;

    /** Whether that is a handler's refusal. */
    private boolean isRefused;

    /** Whether the commit's receipt tells the participants the outcome. */
    private boolean isCommitting;

    private Ending ending = Ending.ABORTED;

    enum Ending {
        COMMITTED,
        /** A refusal, which is the final answer even after an attempt that was in doubt. */
        REFUSED,
        ABORTED,
        /** Aborted, but another attempt may succeed. */
        INTERRUPTED,
        IN_DOUBT
    }

    /** The participants must be in the order of their keys. */
    Coordinator(
            Transactions transactions,
            Entrance entrance,
            List<GeneratedRef> participants,
            Attempt attempt,
            long deadlineNanos,
            @Nullable TransactionObserver observer) {
        this.observer = observer;
        this.transactions = transactions;
        this.attempt = attempt;
        this.deadlineNanos = deadlineNanos;
        this.participants = participants.stream()
                .map(each -> new Enlistment(transactions, entrance, each, attempt, deadlineNanos))
                .toList();
    }

    /** Returns how {@link #run} has ended. */
    Ending ending() {
        return ending;
    }

    <T extends @Nullable Object> T run(Function<Transaction, T> block) {
        try {
            T result;
            try {
                result = inBlock(block);
            } catch (RuntimeException e) {
                confirmAbort(e);
                throw e;
            }
            if (doom != null) {
                confirmAbort(doom);
                throw doom;
            }
            var entries = confirm(new Step.Prepare(), EarlierRun.COMMITTED);
            if (!entries.isEmpty()) {
                checkCaller();
            }
            commit(entries);
            ending = Ending.COMMITTED;
            return result;
        } finally {
            if (!isCommitting) {
                end(Step.Outcome.ABORTED);
            }
        }
    }

    private <T extends @Nullable Object> T inBlock(Function<Transaction, T> block) {
        isInBlock = true;
        try {
            return TransactionBlock.run(this::holdForQuery, () -> block.apply(this));
        } finally {
            isInBlock = false;
        }
    }

    // ---- asking

    @Override
    public @Nullable Object ask(GeneratedRef participant, Object message) {
        if (!isInBlock || Thread.currentThread() != thread) {
            throw new IllegalStateException(Descriptions.name(message) + " was not sent to " + participant.path()
                    + ": a transaction must be used only in its block, and on the block's thread");
        } else if (doom != null) {
            throw doom;
        }
        return outsideBlock(() -> askInOrder(find(participant), message));
    }

    /** A doomed transaction commits no change, so its block may query without waiting, as for an error message. */
    private void holdForQuery() {
        if (doom == null) {
            outsideBlock(() -> {
                participants.forEach(each -> hold(each, queryStepFor(each)));
                if (attempt.followsQueued()) { // a confirmation waits for the participant's queued commits
                    participants.forEach(each -> require(each.perform(new Step.Confirm())));
                }
                return null;
            });
        }
    }

    /** A start hook that asks a later participant must run before that one is held, although it may create its actor. */
    private Step queryStepFor(Enlistment participant) {
        var later = participants.subList(participants.indexOf(participant) + 1, participants.size());
        return later.stream().anyMatch(participant::mayAskAtStart) ? new Step.Wait() : new Step.WaitForQuery();
    }

    /** Lifts the block's restrictions for the coordinator's own requests, whose failure dooms the transaction. */
    private @Nullable Object outsideBlock(Supplier<@Nullable Object> requests) {
        try {
            return TransactionBlock.outside(requests);
        } catch (RuntimeException e) {
            doom = e;
            throw e;
        }
    }

    private Enlistment find(GeneratedRef participant) {
        var path = participant.path();
        for (var each : participants) {
            if (each.path.equals(path)) {
                return each;
            }
        }
        throw new IllegalArgumentException(path + " is not a participant of the transaction, which was"
                + " aborted: pass it to system.transaction(...) too");
    }

    private @Nullable Object askInOrder(Enlistment participant, Object message) {
        var observed =
                Sending.observe(transactions.holds().system, MessageInfo.Kind.ASK, participant.endpoint, message);
        Object reply = null;
        RuntimeException failure = null;
        try {
            holdAll(participants.subList(0, participants.indexOf(participant)));
            asked.add(participant);
            var result = participant.perform(new Step.Handle(observed == null ? message : observed));
            isRefused = result instanceof Failed failed && failed.kind() == Kind.REFUSED;
            reply = ((StepResult.Replied) require(result)).reply();
            return reply;
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        } finally {
            if (observed != null) {
                observed.answered(reply, failure);
            }
        }
    }

    private void holdAll(List<Enlistment> inKeyOrder) {
        inKeyOrder.forEach(each -> hold(each, new Step.Wait()));
    }

    private void hold(Enlistment participant, Step wait) {
        if (!participant.isHeld()) {
            require(participant.perform(wait));
        }
    }

    private StepResult require(StepResult result) {
        if (result instanceof Failed failed) {
            throw exceptionOf(failed);
        }
        return result;
    }

    private RuntimeException exceptionOf(Failed failed) {
        ending = failed.kind() == Kind.TEMPORARY ? Ending.INTERRUPTED : Ending.ABORTED;
        return switch (failed.kind()) {
            case CONFLICT -> new RequestConflictException(failed.text());
            case NO_REPLY -> new NoReplyException(failed.text());
            case REFUSED -> failed.cause() instanceof DeclaredRefusal declared ? declared.exception() : aborted(failed);
            case PERMANENT, TEMPORARY -> aborted(failed);
        };
    }

    private TransactionAbortedException aborted(Failed failed) {
        var summary = attempt.hasId() && failed.kind() != Kind.REFUSED
                ? "this run of the transaction was aborted and has changed nothing, so repeat it with the same id: "
                : "the transaction was aborted, and nothing has changed: ";
        var cause = failed.cause() == null ? null : DeclaredRefusal.unwrap(failed.cause());
        return new TransactionAbortedException(summary + failed.text(), cause, failed.kind() == Kind.TEMPORARY);
    }

    // ---- ending

    /**
     * A refusal or the block's own exception may rest on what the block has read, so it needs confirmed holds just like a commit.
     * Returns if the exception is the answer, and throws if there is a better one.
     */
    private void confirmAbort(RuntimeException thrown) {
        if (doom != null && !isRefused) {
            if (ending == Ending.ABORTED && attempt.followsQueued()) {
                asked.stream().filter(Enlistment::isHeld).forEach(this::requireEarlierCommits);
            }
            return;
        }
        boolean isRefusal = isRefused
                || participants.stream().anyMatch(each -> each.declares(thrown))
                || (observer != null && observer.isRefusal(thrown));
        if (isRefusal && attempt.hasId() && (observer == null || observer.keepsRefusals())) {
            storeRefusal();
        } else {
            confirm(new Step.Confirm(), EarlierRun.REFUSED);
        }
        ending = isRefusal ? Ending.REFUSED : Ending.ABORTED;
    }

    /** A failure is temporary if the block has used a reply that depends on a failed commit. */
    private void requireEarlierCommits(Enlistment participant) {
        if (participant.perform(new Step.Confirm()) instanceof Failed failed
                && failed.cause() instanceof JournalException) {
            throw exceptionOf(failed);
        }
    }

    /** The refusal is only reported once every repetition is certain to end with it. */
    private void storeRefusal() {
        try {
            commit(confirm(new Step.PrepareAnswers(), EarlierRun.REFUSED));
        } catch (TransactionInDoubtException e) {
            throw exceptionOf(new Failed(Kind.TEMPORARY, "its refusal may not have been stored", e.getCause()));
        }
    }

    /**
     * Returns the participants' entries. An id may be stored at any of them, even one that this run of the block has not asked.
     *
     * @param expected how an earlier run must have ended, if this one is its repetition
     */
    private List<CommitEntry> confirm(Step step, EarlierRun expected) {
        if (attempt.hasId()) {
            holdAll(participants);
        }
        var sent = new LinkedHashMap<Enlistment, Enlistment.Sent>();
        var inOrder = new LinkedHashSet<>(asked);
        inOrder.addAll(participants);
        inOrder.removeIf(each -> !each.isHeld());
        inOrder.forEach(each -> sent.put(each, each.send(step)));
        var reports = new ArrayList<Confirmed>();
        sent.forEach((participant, pending) -> reports.add((Confirmed) require(participant.await(pending))));
        var entries = new ArrayList<CommitEntry>();
        for (var each : reports) {
            if (each.generation() != reports.getFirst().generation()) {
                throw exceptionOf(new Failed(Kind.TEMPORARY, "the database has been restarted or restored", null));
            }
            entries.addAll(each.entries());
        }
        if (!reports.isEmpty() && isCallerOutdated(reports.getFirst().generation())) {
            throw exceptionOf(new Failed(
                    Kind.PERMANENT,
                    "the database has been restarted or restored, and may have lost the saga that runs it",
                    null));
        }
        checkRepetition(reports, expected);
        return entries;
    }

    /** A transaction outlasts the rollback of the handler that runs it. */
    private void checkCaller() {
        var way = CurrentWay.get();
        if (way == Way.CALL) {
            throw new IllegalStateException(
                    "the transaction was aborted, because a durable actor must not run it in the handler of a call,"
                            + " whose caller takes a failure to mean that nothing has changed: run it in a saga's step, or"
                            + " in an actor that is not durable");
        } else if (way.isRetried() && !attempt.hasId()) {
            throw new IllegalStateException(
                    "the transaction was aborted, because the handler that runs it may be repeated: use once(id), and"
                            + " build the id from the actor's path, ctx.self().path(), together with ctx.deliveryId(),"
                            + " ctx.requestId(), or a reminder's name and ctx.reminderTime(). In a projection, use its"
                            + " name, and the event's emitter and position");
        }
        ReadOnlyRule.beforeTransactionCommits(attempt.hasId());
    }

    private boolean isCallerOutdated(long generation) {
        return observer != null && observer.generation() >= 0 && observer.generation() != generation;
    }

    /** Stored answers only show the outcome of a block that makes the same asks, and ends in the same way. */
    private void checkRepetition(List<Confirmed> reports, EarlierRun expected) {
        for (var each : reports) {
            if (each.earlier() != EarlierRun.NONE
                    && (each.earlier() != expected || reports.stream().anyMatch(Confirmed::hasRun))) {
                throw exceptionOf(new Failed(
                        Kind.CONFLICT,
                        "the id of the transaction belongs to an earlier request with other asks or another outcome,"
                                + " or has expired at some participants. This run has changed nothing, but the earlier one"
                                + " may have",
                        null));
            }
        }
    }

    private void commit(List<CommitEntry> entries) {
        isCommitting = true;
        if (entries.isEmpty()) {
            end(Step.Outcome.COMMITTED);
        } else {
            await(new TransactionCommit(transactions.journal(), participants, entries).submit());
        }
    }

    private void await(CompletableFuture<StepResult> written) {
        ending = Ending.IN_DOUBT;
        transactions.journal().help(written::isDone);
        if (!transactions.holds().waits.await(written, deadlineNanos)) {
            throw inDoubt(
                    thread.isInterrupted() ? "the thread was interrupted" : "the journal did not respond in time",
                    null);
        } else if (written.isCompletedExceptionally()) {
            var cause = written.exceptionNow();
            throw inDoubt(
                    cause instanceof JournalException
                            ? String.valueOf(cause.getMessage())
                            : Descriptions.describe(cause),
                    cause);
        }
        require(written.resultNow());
    }

    static TransactionInDoubtException inDoubt(String reason, @Nullable Throwable cause) {
        return new TransactionInDoubtException("the transaction may or may not have been committed: " + reason, cause);
    }

    private void end(Step.Outcome outcome) {
        participants.forEach(each -> each.end(outcome));
    }
}
