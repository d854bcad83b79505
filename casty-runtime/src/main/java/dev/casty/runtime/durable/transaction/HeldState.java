package dev.casty.runtime.durable.transaction;

import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.Rollback;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.WatchedInstance;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.transaction.HoldRequest.Attempt;
import dev.casty.runtime.durable.transaction.StepResult.Confirmed;
import dev.casty.runtime.durable.transaction.StepResult.Failed;
import dev.casty.runtime.durable.transaction.StepResult.Kind;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.StagingJournal;
import dev.casty.transaction.TransactionAbortedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of a participant during a {@link Hold}, which is one {@link Turn}. Its changes are encoded only when it is prepared, so an
 * earlier abort is an ordinary rollback, and a later one reads the state again. Confined to the actor's thread.
 *
 * <p>In a single process, the hold may begin while the commits of earlier transactions are only queued. Its own entries can't be committed
 * without those, because of their sequence numbers. Every other result waits until they are durable.
 *
 * <p>A query holds an actor without a state before it has an instance, because a start hook could create the state that the query looks for.
 * The instance and the turn then begin with the first ask, if there is one.
 */
final class HeldState {
    private final Turn turn;
    private final Persistence persistence;
    private final Waits waits;
    private final long deadlineNanos;
    private final HeldAsks asks;
    private final boolean hasOneQueue;

    /** The entries that the coordinator commits. This participant completes their receipts, unless its hold ends before. */
    private final List<Commit> staged = new ArrayList<>(1);

    private Progress progress = Progress.ENDED;
    private boolean endsWhenQueued;

    /** Null unless a callback of an earlier handler may change the fields during the hold. */
    private @Nullable WatchedInstance watched;

    /** Null once the actor has an instance. */
    private @Nullable BooleanSupplier start;

    /** The progress of the hold, which may begin before the turn and end after it. */
    private enum Progress {
        RUNNING,
        PREPARED,
        ENDED
    }

    HeldState(
            Holds holds,
            Turn turn,
            Supplier<ActorEffects> effects,
            @Nullable BooleanSupplier start,
            Attempt attempt,
            long deadlineNanos) {
        this.start = start;
        this.turn = turn;
        this.deadlineNanos = deadlineNanos;
        persistence = turn.persistence();
        waits = holds.waits;
        hasOneQueue = holds.haveOneQueue();
        asks = new HeldAsks(holds, turn, effects, attempt, deadlineNanos);
    }

    boolean hasEnded() {
        return progress == Progress.ENDED;
    }

    boolean isPrepared() {
        return progress == Progress.PREPARED;
    }

    boolean endsWhenQueued() {
        return endsWhenQueued;
    }

    boolean hasEntries() {
        return !staged.isEmpty();
    }

    /** Returns null if the hold has begun. */
    @Nullable
    Failed begin() {
        var failure = start == null ? beginTurn() : null;
        progress = failure == null ? Progress.RUNNING : Progress.ENDED;
        return failure;
    }

    private @Nullable Failed beginTurn() {
        turn.transactions().storeInitialValues();
        try {
            if (!turn.hasQueuedCommits() || persistence.effects().hasWaiting()) {
                finishEarlierTurns();
            }
        } catch (JournalException e) { // the actor settles that after this message
            return unavailable(e);
        }
        turn.transactions().begin();
        watched = turn.host().owesRepliesFromMemory()
                ? persistence.staleInstanceGuard().watch()
                : null;
        return null;
    }

    /** Starts the instance if the hold has begun without one, and returns null if it can handle a message. */
    private @Nullable Failed ensureInstance() {
        var pending = start;
        if (pending == null) {
            return null;
        }
        start = null;
        long tenure = persistence.recovery().tenureOr(0);
        if (!pending.getAsBoolean()) {
            return new Failed(Kind.TEMPORARY, path() + " could not be started", null);
        } else if (persistence.recovery().tenureOr(0) != tenure) {
            // The start has read the state again, so a confirmation would no longer notice a change since the query.
            return new Failed(Kind.TEMPORARY, "another instance of the application may have changed " + path(), null);
        }
        return beginTurn();
    }

    /** Waits until all entries are durable, and releases their effects, for which another participant may be waiting. */
    private void finishEarlierTurns() {
        persistence.awaitWrites();
        var failure = persistence.settle();
        if (failure != null) {
            turn.host().failed(new ActorFailure(failure, null), false);
            throw failure;
        }
        persistence.awaitWrites(); // settling may have appended a snapshot
    }

    StepResult perform(Step step) {
        StepResult result;
        try {
            result = performNow(step);
            if (turn.hasQueuedCommits() && mustRestOnStoredState(result)) {
                persistence.awaitWrites();
            }
        } catch (JournalException e) {
            result = unavailable(e);
        } catch (RuntimeException e) { // from a codec, or from a @SaveState or @View method
            fail(e);
            result = new Failed(Kind.PERMANENT, path() + " failed in a transaction: " + Descriptions.describe(e), e);
        }
        if (result instanceof Failed failed && failed.kind() != Kind.REFUSED) {
            abort();
        }
        return result;
    }

    private static boolean mustRestOnStoredState(StepResult result) {
        return switch (result) {
            case Failed _ -> true;
            case Confirmed confirmed -> confirmed.entries().isEmpty();
            case StepResult.Replied _ -> false;
        };
    }

    private StepResult performNow(Step step) {
        if (step instanceof Step.End(var outcome)) {
            end(outcome);
            return StepResult.DONE;
        } else if (progress != Progress.RUNNING) {
            throw new AssertionError(step + " in a hold that is " + progress);
        }
        return switch (step) {
            case Step.Handle(var content) -> handle(content);
            case Step.Confirm() -> confirm();
            case Step.Prepare() -> prepare(() -> turn.transactions().prepare(staged::add));
            case Step.PrepareAnswers() -> changing(() -> prepare(this::stageAnswers));
            default -> StepResult.DONE;
        };
    }

    private StepResult handle(Object content) {
        var failure = ensureInstance();
        return failure == null ? changing(() -> asks.handle(content)) : failure;
    }

    private StepResult changing(Supplier<StepResult> step) {
        return watched == null ? step.get() : watched.ignoring(step);
    }

    // ---- preparing

    private Confirmed confirm() {
        var earlier = asks.earlierRun();
        if (persistence.recovery().isInDoubt()) {
            persistence.awaitWrites();
            if (!persistence.recovery().isAsStored()) {
                throw new JournalUnavailableException("another instance of the application has changed it", null);
            }
        }
        long generation = persistence.ownership().generation();
        var lost = persistence.ownership().lost();
        if (lost != null) {
            throw lost;
        }
        return new Confirmed(generation, asks.handlersRun() > 0, earlier, List.of(), List.of());
    }

    private Confirmed prepare(Runnable stage) {
        var confirmed = confirm();
        if (confirmed.hasRun()) {
            stage.run();
            if (persistence.journal() instanceof StagingJournal fenced) {
                staged.replaceAll(each -> await(fenced.stage(each)));
            }
        }
        progress = Progress.PREPARED;
        // A participant without entries may guard a query, for which nothing else makes the next transaction wait.
        endsWhenQueued = hasOneQueue
                && hasEntries()
                && watched == null
                && turn.transactions().canAbortLater();
        return new Confirmed(
                confirmed.generation(),
                confirmed.hasRun(),
                confirmed.earlier(),
                staged.stream().flatMap(each -> each.entries().stream()).toList(),
                endsWhenQueued ? staged.stream().map(Commit::receipt).toList() : List.of());
    }

    private void stageAnswers() {
        rollBack();
        persistence.stage(asks::commitAnswers, staged::add);
    }

    private Commit await(CompletableFuture<Commit> staging) {
        if (!waits.await(staging, deadlineNanos)) {
            throw new JournalUnavailableException("its creation was not recorded in time", null);
        } else if (staging.isCompletedExceptionally()) {
            throw staging.exceptionNow() instanceof JournalException known
                    ? known
                    : new JournalException("its entry can't be prepared", staging.exceptionNow());
        }
        return staging.resultNow();
    }

    // ---- ending

    /** Ends the hold without word from the coordinator, unless it has ended. */
    void giveUp() {
        end(Step.Outcome.UNKNOWN);
    }

    private void end(Step.Outcome outcome) {
        if (progress == Progress.PREPARED && outcome == Step.Outcome.COMMITTED) {
            commit();
        } else if (endsWhenQueued && outcome == Step.Outcome.QUEUED) {
            progress = Progress.ENDED;
            repeatWakeTime();
            turn.transactions().endQueued();
        } else if (progress == Progress.PREPARED && outcome == Step.Outcome.UNKNOWN && hasEntries()) {
            recover();
        } else {
            abort();
        }
    }

    private void commit() {
        progress = Progress.ENDED;
        turn.transactions().end(() -> {
            staged.forEach(each -> each.receipt().safe());
            repeatWakeTime();
        });
    }

    /** A poll may have preceded the commit. */
    private void repeatWakeTime() {
        var parts = persistence.state().partsIfAny();
        if (parts != null && hasEntries()) {
            turn.host().wakeAt(parts.wakeMillis(), persistence.journal());
        }
    }

    /** Treats the entries like any write without a response: the journal settles their outcome before the state is read again. */
    private void recover() {
        var cause = failureOf(Step.Outcome.UNKNOWN);
        dropEntries(cause);
        turn.rollBack(Rollback.Cause.FAILURE, cause);
        turn.host().failed(new ActorFailure(Objects.requireNonNullElse(persistence.settle(), cause), null), false);
    }

    private void abort() {
        if (progress == Progress.ENDED) {
            return;
        }
        progress = Progress.ENDED;
        if (hasEntries()) {
            dropEntries(failureOf(Step.Outcome.ABORTED));
            turn.rollBack(Rollback.Cause.LATE_ABORT, aborted());
        } else {
            rollBack();
            turn.transactions().end(() -> {});
        }
    }

    /** The turn is over already if a handler has failed, or if it has been rolled back to store the answers. */
    private void rollBack() {
        beforeUndoingChanges();
        if (asks.handlersRun() > 0 && turn.phase().isOpen()) {
            turn.rollBack(Rollback.Cause.ABORT, aborted());
        }
    }

    private void beforeUndoingChanges() {
        if (asks.handlersRun() > 0 && watched != null && watched.getAsBoolean()) {
            turn.host().failOwedReplies();
        }
    }

    private void dropEntries(JournalException cause) {
        beforeUndoingChanges();
        progress = Progress.ENDED;
        persistence.awaitReceipts(staged.size()); // or earlier transactions would lose their effects
        staged.forEach(each -> each.receipt().failed(cause));
    }

    private void fail(Throwable cause) {
        dropEntries(failureOf(Step.Outcome.ABORTED));
        turn.rollBack(Rollback.Cause.FAILURE, cause);
        if (hasEntries()) {
            persistence.settle();
        }
        turn.host().failed(new ActorFailure(cause, turn.actor().current()), false);
    }

    private Failed unavailable(Throwable cause) {
        return new Failed(Kind.TEMPORARY, path() + " is unavailable: " + cause.getMessage(), cause);
    }

    /** Returns the failure for the receipts of entries that are not known to be committed. */
    static JournalException failureOf(Step.Outcome outcome) {
        return outcome == Step.Outcome.ABORTED
                ? new JournalException("its transaction was aborted", aborted())
                : new JournalUnavailableException("the outcome of a transaction is unknown", null);
    }

    private static TransactionAbortedException aborted() {
        return new TransactionAbortedException("the transaction was aborted", null, false);
    }

    private String path() {
        return turn.actor().path();
    }
}
