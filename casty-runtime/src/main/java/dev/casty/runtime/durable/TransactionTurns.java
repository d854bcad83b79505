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
    private final TurnHost actor;
    private final Persistence persistence;
    private final DeferredEffects effects;
    private boolean hasQueuedCommits;

    TransactionTurns(Turn turn) {
        this.turn = turn;
        actor = turn.actor();
        persistence = turn.persistence();
        effects = persistence.effects();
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
        persistence.keepBaselines(actor.instance());
        turn.begin();
        effects.setInTransaction(true);
    }

    /** Passes the turn's entries to a stage instead of the journal, and leaves the turn open until their outcome is known. */
    public void prepare(Consumer<Commit> stage) {
        persistence.stage(turn::append, stage);
    }

    /** Ends a transaction that has been committed or rolled back. The task completes the receipts of its entries. */
    public void end(Runnable acknowledge) {
        effects.setInTransaction(false);
        turn.act();
        acknowledge.run();
        if (effects.isHolding()) {
            turn.finish();
        }
        turn.replaceIfStale();
    }

    /** Undoes a transaction whose prepared entries have been dropped, by reading the state again. */
    public void abortPrepared(Throwable cause) {
        boolean needsRestart = turn.isInstanceAbandoned()
                || actor.actorType().mayHoldDerivedState()
                || turn.collected().isIrreversible;
        turn.collected().resetStack();
        var behaviors = actor.behaviors();
        turn.abortInstance();
        turn.fail(cause);
        persistence.settle();
        if (!needsRestart) {
            actor.reload(cause);
        }
        if (needsRestart || turn.wereRecreated(behaviors)) {
            actor.replaceInstance(cause);
        }
    }

    // ---- transactions that end when their commit is queued

    /** Whether {@link #abortPrepared} can still undo the prepared transaction after its turn has ended. */
    public boolean canAbortLater() {
        return effects.isHolding() && !turn.collected().hasActions() && !turn.collected().isIrreversible;
    }

    /** Ends a prepared transaction before its outcome is known. Only other transactions may follow until then, because they can be aborted too. */
    public void endQueued() {
        hasQueuedCommits = true;
        end(() -> {});
    }

    boolean hasQueuedCommits() {
        return hasQueuedCommits;
    }

    /** See {@link Turn#settleQueuedCommits}. */
    void settleQueuedCommits() {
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
            abortPrepared(aborted);
        } else {
            turn.abortInstance();
            actor.writeRejected(failure);
        }
    }
}
