package dev.casty.runtime.durable.transaction;

import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.transaction.HoldRequest.Attempt;
import dev.casty.runtime.durable.transaction.StepResult.Confirmed;
import dev.casty.runtime.durable.transaction.StepResult.Failed;
import dev.casty.runtime.durable.transaction.StepResult.Kind;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.StagingJournal;
import dev.casty.transaction.TransactionAbortedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The state of a participant during a {@link Hold}. To the actor's {@link Persistence}, the whole transaction is one handler. Its
 * changes are encoded only when it is prepared, so an earlier abort is an ordinary rollback, and a later one an ordinary failed
 * write. Confined to the actor's thread.
 */
final class HeldState {
    private final HeldActor actor;
    private final Persistence persistence;
    private final Waits waits;
    private final long deadlineNanos;
    private final HeldAsks asks;

    /** The entries that the coordinator commits. This participant completes their receipts. */
    private final List<Commit> staged = new ArrayList<>(1);

    private Phase phase = Phase.ENDED;

    /** Whether the handlers' changes and effects have been discarded, which ends the handler. */
    private boolean isRolledBack;

    private boolean needsNewInstance;

    private enum Phase {
        RUNNING,
        PREPARED,
        ENDED
    }

    HeldState(Holds holds, HeldActor actor, Attempt attempt, long deadlineNanos) {
        this.actor = actor;
        this.deadlineNanos = deadlineNanos;
        persistence = actor.persistence();
        waits = holds.waits;
        asks = new HeldAsks(holds, actor, attempt, deadlineNanos);
    }

    boolean hasEnded() {
        return phase == Phase.ENDED;
    }

    boolean isPrepared() {
        return phase == Phase.PREPARED;
    }

    boolean hasEntries() {
        return !staged.isEmpty();
    }

    /** Waits until all earlier entries are durable, and releases their effects. Returns null if the hold has begun. */
    @Nullable
    Failed begin() {
        try {
            persistence.awaitWrites();
            var failure = persistence.settle();
            if (failure != null) {
                actor.fail(failure);
                return unavailable(failure);
            }
            persistence.awaitWrites(); // settling may have appended a snapshot
        } catch (JournalException e) { // the actor settles that after this message
            return unavailable(e);
        }
        persistence.begin();
        persistence.effects().setInTransaction(true);
        phase = Phase.RUNNING;
        return null;
    }

    StepResult perform(Step step) {
        StepResult result;
        try {
            result = performNow(step);
        } catch (JournalException e) {
            result = unavailable(e);
        } catch (HeldAsks.HandlerFailure e) {
            result = fail(e.text(), e.cause());
        } catch (RuntimeException e) { // from a codec, or from a @SaveState or @View method
            result = fail("failed in a transaction", e);
        }
        if (result instanceof Failed failed && failed.kind() != Kind.REFUSED) {
            abort();
        }
        return result;
    }

    private StepResult performNow(Step step) throws HeldAsks.HandlerFailure {
        if (step instanceof Step.End(var outcome)) {
            end(outcome);
            return StepResult.DONE;
        } else if (phase != Phase.RUNNING) {
            throw new AssertionError(step + " in phase " + phase);
        }
        return switch (step) {
            case Step.Handle(var content) -> asks.handle(content);
            case Step.Confirm() -> confirm();
            case Step.Prepare() -> prepare(() -> persistence.stageChanges(actor.instance(), staged::add));
            case Step.PrepareAnswers() -> prepare(this::stageAnswers);
            default -> StepResult.DONE;
        };
    }

    // ---- preparing

    private Confirmed confirm() {
        var earlier = asks.earlierRun();
        if (persistence.recovery().isInDoubt() && !persistence.recovery().isAsStored()) {
            throw new JournalUnavailableException("another instance of the application has changed it", null);
        }
        long generation = persistence.ownership().generation();
        var lost = persistence.ownership().lost();
        if (lost != null) {
            throw lost;
        }
        return new Confirmed(generation, asks.handlersRun() > 0, earlier, List.of());
    }

    private Confirmed prepare(Runnable stage) {
        var confirmed = confirm();
        if (confirmed.hasRun()) {
            stage.run();
            if (actor.journal() instanceof StagingJournal fenced) {
                staged.replaceAll(each -> await(fenced.stage(each)));
            }
        }
        phase = Phase.PREPARED;
        return new Confirmed(
                confirmed.generation(),
                confirmed.hasRun(),
                confirmed.earlier(),
                staged.stream().flatMap(each -> each.entries().stream()).toList());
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
        if (phase == Phase.PREPARED && outcome == Step.Outcome.COMMITTED) {
            commit();
        } else if (phase == Phase.PREPARED && outcome == Step.Outcome.UNKNOWN && hasEntries()) {
            recover();
        } else {
            abort();
        }
    }

    /** Returns false if the hold has ended already. */
    private boolean leave() {
        boolean wasHeld = phase != Phase.ENDED;
        phase = Phase.ENDED;
        persistence.effects().setInTransaction(false);
        return wasHeld;
    }

    private void commit() {
        leave();
        staged.forEach(each -> each.receipt().safe());
        var parts = persistence.state().partsIfAny();
        if (parts != null && hasEntries()) {
            actor.wakeAt(parts.wakeMillis()); // again, because a poll may have preceded the commit
        }
        if (!isRolledBack) {
            persistence.endWithoutChanges();
        } else if (needsNewInstance) {
            actor.replaceInstance(aborted());
        }
    }

    /** Treats the entries like any write without a response: the journal settles their outcome before the state is read again. */
    private void recover() {
        leave();
        var cause = new JournalUnavailableException("the outcome of a transaction is unknown", null);
        var failure = discard(cause);
        actor.fail(failure == null ? cause : failure);
    }

    private void abort() {
        if (!leave()) {
            return;
        } else if (hasEntries()) {
            discard(new JournalException("its transaction was aborted"));
            needsNewInstance = true;
        } else if (!isRolledBack) {
            rollBack();
        }
        if (needsNewInstance) {
            actor.replaceInstance(aborted());
        }
    }

    private void rollBack() {
        isRolledBack = true;
        // Timers and transient fields are not rolled back in place, which is only right for a handler that has refused.
        needsNewInstance = asks.handlersRun() > 0
                && !(asks.handlersRun() == 1 && asks.hasRefused() && actor.rollBackInPlace(aborted()));
        if (needsNewInstance) {
            persistence.abort(aborted());
        } else {
            persistence.endWithoutChanges();
        }
    }

    /** Returns the failure of the entries, if there are any. */
    private @Nullable JournalException discard(JournalException cause) {
        staged.forEach(each -> each.receipt().failed(cause));
        persistence.abort(cause);
        return hasEntries() ? persistence.settle() : null;
    }

    private Failed fail(String problem, Throwable cause) {
        if (leave()) {
            discard(new JournalException("its transaction was aborted"));
        }
        actor.fail(cause);
        return new Failed(Kind.PERMANENT, path() + " " + problem + ": " + Descriptions.describe(cause), cause);
    }

    private Failed unavailable(Throwable cause) {
        return new Failed(Kind.TEMPORARY, path() + " is unavailable: " + cause.getMessage(), cause);
    }

    private static TransactionAbortedException aborted() {
        return new TransactionAbortedException("the transaction was aborted", null, false);
    }

    private String path() {
        return actor.endpoint().path();
    }
}
