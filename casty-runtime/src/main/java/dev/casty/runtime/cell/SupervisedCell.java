package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.SystemEvent;
import dev.casty.annotation.MultiChildStrategy;
import dev.casty.journal.JournalException;
import dev.casty.runtime.cell.Extras.Restart;
import dev.casty.runtime.host.StateLostException;
import dev.casty.runtime.supervision.Decision;
import org.jspecify.annotations.Nullable;

/**
 * The layer of a cell that decides what becomes of its actor when that fails, or lets its parent decide.
 *
 * <p>The actor's own supervision decides; but if its parent has an {@code @OnChildFailure} hook or
 * restarts siblings together, or if the decision is to escalate, the parent is asked and the actor waits in FAILED for its
 * verdict. So a parent that has no say holds up no restart, even while it blocks.
 */
abstract class SupervisedCell extends StartingCell {
    SupervisedCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
    }

    @Override
    final void fail(Throwable cause, @Nullable Object message) {
        fail(new ActorFailure(cause, message));
    }

    final void fail(ActorFailure failure) {
        var cause = failure.cause();
        lastFailure(failure);
        undo(cause);
        enter(State.FAILED);
        if (cause instanceof StateLostException) {
            loseState(failure);
            return;
        }
        publish(new SystemEvent.ActorFailed(path(), cause, failure.message()));
        decide(failure);
        if (cause instanceof VirtualMachineError error) {
            throw error;
        }
    }

    /**
     * Another version of the state has taken the place of the one that was read. Nobody but its parent can make a child elsewhere, so a child reads again,
     * and keeps its mail. If there is nothing to read for it any more, its parent's state has gone as well.
     */
    private void loseState(ActorFailure failure) {
        CellEffects.close(self(), true);
        boolean hasRead = instanceIfAny() != null;
        if (parent() != null && hasRead) {
            beginRestart(new Restart(failure, 0, 0));
        } else {
            environment().lost(self());
        }
    }

    /**
     * Unless it runs, that is no failure of its own: it reads what was written, or stops. But who only sent it something is told by nobody
     * else.
     */
    @Override
    public final void refused(@Nullable JournalException cause) {
        if (cause == null) {
            return;
        }
        var known = lastFailure();
        if (is(State.RUNNING) || is(State.HELD_UP)) {
            fail(cause, null);
        } else if (!(cause instanceof StateLostException) && (known == null || known.cause() != cause)) {
            publish(new SystemEvent.ActorFailed(path(), cause, null));
        }
    }

    // ---- the decision

    private void decide(ActorFailure failure) {
        var own = strategy().own(failure);
        var parent = parent();
        if (parent != null
                && !self().isPlaceholder()
                && (parent.hasSayInFailures() || own instanceof Decision.Escalate)) {
            parent.tellSystem(
                    new SystemMessage.ChildFailed(this, failure, own, strategy().ifRestarted(failure)));
        } else {
            obey(failure, own);
        }
    }

    private SupervisorStrategy strategy() {
        var all = extras();
        var strategy = all.strategy;
        if (strategy == null) {
            strategy = new SupervisorStrategy(this);
            all.strategy = strategy;
        }
        return strategy;
    }

    /** Whether its word is needed when a child fails. Any thread may ask. */
    final boolean hasSayInFailures() {
        return type().decidesChildFailures() || plan().supervision().children() != MultiChildStrategy.ONE_FOR_ONE;
    }

    private void obey(ActorFailure failure, Decision decision) {
        if (!is(State.FAILED) || lastFailure() != failure) {
            return;
        }
        switch (decision) {
            case Decision.Restart(long delayNanos) -> beginRestart(strategy().restart(failure, delayNanos));
            case Decision.Stop(String reason) -> giveUp(failure, reason);
            case Decision.Escalate() -> giveUp(failure, "its failure was to be escalated, and it has no parent");
        }
    }

    private void giveUp(ActorFailure failure, String reason) {
        publish(new SystemEvent.ActorGaveUp(path(), failure.cause(), reason));
        stop();
    }

    private void restartWithSibling(SystemMessage.RestartWithSibling order) {
        if (is(State.RUNNING) || is(State.HELD_UP) || is(State.FAILED)) {
            beginRestart(new Restart(new ActorFailure(order.cause(), null), order.delayNanos(), 0));
        }
    }

    @Override
    void handleSystem(SystemMessage message) {
        switch (message) {
            case SystemMessage.ChildFailed report -> ChildFailures.decide(this, report);
            case SystemMessage.Verdict(var failure, var decision) -> obey(failure, decision);
            case SystemMessage.RestartWithSibling order -> restartWithSibling(order);
            default -> super.handleSystem(message);
        }
    }
}
