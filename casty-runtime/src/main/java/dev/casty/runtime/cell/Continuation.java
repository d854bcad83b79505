package dev.casty.runtime.cell;

import dev.casty.SystemEvent;
import dev.casty.runtime.actor.ask.FutureAsk;
import dev.casty.runtime.actor.behavior.BehaviorStack;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.ActorInstance;
import dev.casty.telemetry.MessageInfo;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The mailbox entry that runs the callbacks of {@code ctx.pipeToSelf} on the actor's thread once the stage completes.
 * The name of this class appears in message metrics.
 *
 * @param <R> the actor's ref type
 * @param <T> the stage's result type
 */
final class Continuation<R, T extends @Nullable Object> extends Envelope implements FutureAsk.InlineListener {
    private final Cell cell;
    private final BiConsumer<R, T> done;
    private final BiConsumer<R, Throwable> failed;
    /** The instance whose fields the callbacks may have captured, or null if the actor is not durable. */
    private final @Nullable ActorInstance creator;

    private final @Nullable ObservedMessage observed;

    /** Identifies the activation that has registered the callbacks. */
    private final @Nullable ColdFields activation;

    private final int outdatedInstances;

    /** The stage's result or exception. */
    private @Nullable Object outcome;

    private boolean hasFailed;

    private volatile boolean isCanceled;

    Continuation(Cell cell, BiConsumer<R, T> done, BiConsumer<R, Throwable> failed) {
        this.cell = cell;
        this.done = done;
        this.failed = failed;
        activation = cell.coldIfAny();
        outdatedInstances = activation == null ? 0 : activation.outdatedInstances;
        var persistence = cell.persistence();
        creator = persistence == null ? null : persistence.staleInstanceGuard().running(cell.instance());
        observed = cell.observe(MessageInfo.Kind.CONTINUATION, "");
    }

    /** Enqueues this continuation. Called once, on any thread. */
    @Override
    public void onOutcome(@Nullable Object reply, @Nullable Throwable thrown) {
        hasFailed = thrown != null;
        outcome = thrown == null ? reply : Replier.unwrap(thrown);
        if (observed != null) {
            observed.markEnqueued(message());
        }
        cell.environment().enqueueInOrder(cell, this, true);
    }

    @Nullable
    ObservedMessage observed() {
        return observed;
    }

    /** Runs the callback. If the actor has restarted, the callback still refers to the previous instance's fields. */
    void runInTurn() {
        var persistence = cell.persistence();
        if (persistence == null || creator == null || creator.instance() == cell.instance()) {
            runCallback();
            return;
        }
        var before = cell.behaviorStack();
        var lostChange = persistence.staleInstanceGuard().run(creator, this::runCallback);
        if (lostChange == null) {
            cell.behaviorStack(BehaviorStack.rebind(
                    cell.behaviorStack(),
                    before,
                    behavior -> persistence.staleInstanceGuard().recreate(behavior, cell.instance())));
        } else {
            // Not a failure: the current instance is intact, and a restart would make its continuations stale too.
            cell.behaviorStack(before);
            cell.publish(new SystemEvent.HookFailed(cell.path(), "ctx.pipeToSelf", lostChange));
        }
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the actor's own ref, and a T that may be null
    private void runCallback() {
        var self = (R) cell.ref();
        if (hasFailed) {
            failed.accept(self, (Throwable) outcome);
        } else {
            done.accept(self, (T) outcome);
        }
    }

    /** Returns the outcome, which appears in the dead letter if the actor has already stopped. */
    @Override
    public Object message() {
        return Objects.requireNonNullElse(outcome, "null");
    }

    void cancel() {
        isCanceled = true;
    }

    boolean isCanceled() {
        return isCanceled;
    }

    /** Whether the callbacks belong to an earlier incarnation of a keyed actor. */
    boolean hasOutlivedActor() {
        return activation != cell.coldIfAny() && cell.isKeyed();
    }

    /** Whether another process has taken the actor over since, and may have resumed the work as it would after a crash. */
    boolean isSuperseded() {
        return activation != null && activation.outdatedInstances != outdatedInstances;
    }
}
