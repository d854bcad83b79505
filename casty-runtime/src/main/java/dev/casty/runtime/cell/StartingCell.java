package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.SystemEvent;
import dev.casty.runtime.cell.Extras.Restart;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.flight.Flight;
import dev.casty.runtime.host.Watchable;
import dev.casty.spi.Restored;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The layer of a cell that makes the instances of its actor, at the beginning and after each failure. */
abstract class StartingCell extends PassivatingCell {
    StartingCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
    }

    /** The behaviours that the actor had before it was started again, the lowest first. */
    abstract void recovered(List<Restored<?>> behaviors);

    /** Stops watching an actor. */
    abstract void forgetWatched(Watchable watched);

    @Override
    final void beforeMail() {
        if (is(State.STARTING)) {
            startInstance();
        } else if (hasExtras() && (is(State.RUNNING) || is(State.HELD_UP))) {
            checkOwner();
        }
    }

    /** Starts the first instance of this activation. */
    final void startInstance() {
        enterHook();
        try {
            start(null);
        } finally {
            leaveHook();
        }
    }

    /** A node that has stood still for a while may have lost the actor meanwhile. Its mail is for whoever has it now. */
    private void checkOwner() {
        var persistence = persistence();
        var lost = persistence == null ? null : persistence.lost();
        if (lost != null) {
            enterHook();
            fail(lost, null);
            leaveHook();
        }
    }

    /** Makes an instance and runs its hook. */
    private void start(@Nullable Restart after) {
        enter(State.STARTING);
        try {
            var reactivation = hasExtras() ? extras().reactivation : null;
            if (reactivation != null && reactivation.staysDormant(persistence())) {
                enter(State.RUNNING);
                Dormancy.begin(self());
                return;
            }
            var made = factory().create(environment().provisions());
            recover(made);
            // Not before: no hook is to save, or tell, what an instance has that never had its state.
            instance(made);
            durably(made, () -> {
                if (after == null) {
                    type().start(made, context());
                } else {
                    type().postRestart(made, after.failure().cause(), context());
                }
            });
        } catch (Throwable e) {
            fail(e, null);
            return;
        }
        enter(State.RUNNING);
        environment().listeners().actorStarted(self());
        var passivation = extrasIfAny() == null ? null : extras().passivation;
        if (passivation != null) {
            passivation.begin();
        }
        // It has recovered: what stops it now is something else.
        lastFailure(null);
        if (hasExtras()) {
            CellEffects.start(self());
        }
        if (after != null) {
            Flight.restarted(path(), after.failure().cause());
            publish(new SystemEvent.ActorRestarted(path(), after.failure().cause(), after.count()));
        }
    }

    private void recover(Object made) {
        var persistence = persistence();
        if (persistence != null) {
            recovered(persistence.recover(made));
            updateRecipe(persistence);
        }
    }

    /** A passivating actor's spec goes with its first change. A stored spec is replaced if the spawn has changed it. */
    private void updateRecipe(Persistence persistence) {
        var passivation = extras().passivation;
        var parts = persistence.state().partsIfAny();
        boolean isKept = passivation != null && passivation.forwarding() == null;
        boolean isStored = parts != null && parts.recipe().bytes() != null && !parts.isDeleted();
        var current = isKept || isStored ? TopmostParent.recipeIfEncodable(self()) : null;
        if (current != null) {
            var recipe = persistence.state().parts().recipe();
            recipe.set(current);
            if (isKept) {
                recipe.keep();
            }
            if (isStored) {
                recipe.writeSoon();
            }
        }
    }

    // ---- restart

    /** Ends this instance, and makes the next one when that may be. */
    final void beginRestart(Restart begun) {
        enter(State.RESTARTING);
        restart(begun);
        // What the dying children would send to this instance means nothing to the next.
        livingChildren().forEach(this::forgetWatched);
        if (stopChildren()) {
            tearDown(begun);
        }
    }

    @Override
    final void childrenGone() {
        var begun = restart();
        if (is(State.RESTARTING) && begun != null) {
            tearDown(begun);
        } else {
            super.childrenGone();
        }
    }

    private void tearDown(Restart begun) {
        var old = instanceIfAny();
        var failure = begun.failure();
        try {
            if (old != null) {
                runHook(
                        "@PreRestart",
                        old,
                        () -> type().preRestart(old, failure.cause(), failure.message(), context()));
            }
        } finally {
            backOff(begun);
        }
    }

    private void backOff(Restart begun) {
        instance(null);
        reset();
        enter(State.BACKING_OFF);
        var over = new SystemMessage.BackoffOver(begun.failure());
        if (begun.delayNanos() > 0) {
            environment().scheduler().schedule(begun.delayNanos(), () -> tellSystem(over));
        } else {
            // In a turn of its own: a constructor that always throws must not fill the stack, nor the turn.
            tellSystem(over);
        }
    }

    private void backoffOver(ActorFailure failure) {
        var begun = restart();
        if (is(State.BACKING_OFF) && begun != null && begun.failure() == failure) {
            restart(null);
            start(begun);
        }
    }

    @Override
    void handleSystem(SystemMessage message) {
        if (message instanceof SystemMessage.BackoffOver(var failure)) {
            backoffOver(failure);
        } else {
            super.handleSystem(message);
        }
    }
}
