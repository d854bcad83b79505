package dev.casty.runtime.actor.ask;

import dev.casty.AskException;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.RemoteCaller;
import dev.casty.runtime.dispatch.Runner;
import org.jspecify.annotations.Nullable;

/** The mailbox element for an ask that came from another node. It passes the outcome to a {@link RemoteCaller}. */
public final class ReceivedAsk extends Ask {
    private final AskEnvironment system;
    private final RemoteCaller asker;

    /** The time that was left on arrival, or 0 if the ask is never shed. */
    private final long timeoutNanos;

    public ReceivedAsk(Object message, ActorEndpoint asked, AskEnvironment system, RemoteCaller asker) {
        super(message, asked);
        this.system = system;
        this.asker = asker;
        timeoutNanos = LoadShedder.mayReject(asked.knownType()) ? asker.nanosLeft() : 0;
    }

    @Override
    @Nullable
    Deadline sheddingDeadline() {
        return timeoutNanos > 0 ? new Deadline(asker.nanosLeft(), timeoutNanos) : null;
    }

    @Override
    protected EventBus events() {
        return system.eventBus();
    }

    @Override
    public long nanosLeft() {
        return isDone() ? 0 : asker.nanosLeft();
    }

    /**
     * Serializing a reply runs user code, and sending it may block. A thread that completes journal writes must do
     * neither, so a durable actor's reply is handed to the asker's executor unless the current thread is a worker.
     */
    @Override
    protected void onOutcome(@Nullable Listener listener) {
        if (Runner.current() == null && !isNonDurable()) {
            asker.execute(this::sendOutcome);
        } else if (!asker.delay(this::sendOutcome)) {
            sendOutcome();
        }
    }

    private boolean isNonDurable() {
        return asked() instanceof HostedActor actor && !actor.actorType().durable();
    }

    private void sendOutcome() {
        var mark = origin();
        if (mark != null && mark.turn().whenAnswered(() -> asker.execute(this::sendOutcome))) {
            return;
        }
        var violation =
                mark == null || mark.turn().tryToSucceed() ? null : mark.turn().violation();
        if (violation != null) {
            asker.sendFailure(OutcomeCodec.encodeViolation(violation));
            return;
        }
        try {
            var reply = result();
            asker.sendReply(this, reply);
        } catch (AskException e) {
            asker.sendFailure(e);
        }
    }
}
