package dev.casty.runtime.durable;

import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.transaction.TransactionAbortedException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Begins and ends the {@link Turn}s in which an actor takes part in transactions. Unlike other turns, these hand their entries to a
 * coordinator, and may be aborted after that. Confined to the actor's thread.
 */
public final class TransactionTurns {
    private final Turn turn;
    private final TurnHost host;
    private final Persistence persistence;

    private boolean hasQueuedCommits;

    TransactionTurns(Turn turn) {
        this.turn = turn;
        host = turn.host();
        persistence = turn.persistence();
    }

    /** Stores the random initial values of an actor without a state, which even an aborted transaction may reveal. */
    public void storeInitialValues() {
        if (!persistence.exists()) {
            turn.commitEmpty(List.of(DeferredEffect.of(() -> {})));
        }
    }

    /** Begins the turn in which a transaction's messages {@linkplain Turn#run(Input) run}. */
    public void begin() {
        var lookups = persistence.lookups();
        if (lookups != null) {
            lookups.numberRecent();
        }
        turn.beginTransaction();
    }

    /** Passes the turn's entries to a stage instead of the journal, and leaves the turn open until their outcome is known. */
    public void prepare(Consumer<Commit> stage) {
        turn.advance(TurnPhase.Event.PREPARE);
        persistence.stage(turn::append, stage);
    }

    /** Ends a transaction that has been committed or rolled back. The task completes the receipts of its entries. */
    public void end(Runnable acknowledge) {
        turn.advance(TurnPhase.Event.RELEASE);
        turn.act();
        acknowledge.run();
        if (turn.phase().isOpen()) {
            turn.finish();
        }
        turn.replaceIfStale();
    }

    // ---- transactions that end when their commit is queued

    /** Whether the prepared transaction can still be undone after its turn has ended. */
    public boolean canAbortLater() {
        return turn.phase().isOpen() && !turn.collected().hasActions() && !turn.collected().isIrreversible;
    }

    /** Ends a prepared transaction before its outcome is known. Only other transactions may follow until then, because they can be aborted too. */
    public void endQueued() {
        hasQueuedCommits = true;
        end(() -> {});
    }

    boolean hasQueuedCommits() {
        return hasQueuedCommits;
    }

    /** Returns whether a message must wait for {@link #settleQueuedCommits}, which is then requested. */
    public boolean putsOff(boolean mayFollowQueued) {
        boolean mustWait = !mayFollowQueued || persistence.writeFailure() != null;
        if (mustWait) {
            host.settleSoon();
        }
        return mustWait;
    }

    /** Blocks until the queued commits have an outcome, and undoes those that have failed. */
    public void settleQueuedCommits() {
        hasQueuedCommits = false;
        persistence.awaitReceipts(0);
        var failure = persistence.writeFailure();
        if (failure == null) {
            return;
        }
        persistence.settle();
        if (turn.isInstanceAbandoned()) {
            return; // a handler has failed since, and the next instance reads the state
        } else if (failure.getCause() instanceof TransactionAbortedException aborted) {
            turn.rollBack(Rollback.Cause.LATE_ABORT, aborted);
        } else {
            turn.abandonInstance();
            host.writeRejected(failure);
        }
    }
}
