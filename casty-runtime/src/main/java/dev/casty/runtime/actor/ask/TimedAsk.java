package dev.casty.runtime.actor.ask;

import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.time.Expiring;
import org.jspecify.annotations.Nullable;

/** An ask from a local caller, whose timeout is registered with the scheduler until there is an outcome. */
abstract class TimedAsk extends Ask implements Expiring {
    private final AskEnvironment system;
    private @Nullable Slots slots;
    /** Unsigned. A byte fits next to the flags of {@link Ask}, in a cache line that is fetched for every ask anyway. */
    private byte index;

    TimedAsk(Object message, ActorEndpoint asked, AskEnvironment system) {
        super(message, asked);
        this.system = system;
    }

    public AskEnvironment system() {
        return system;
    }

    @Override
    protected final EventBus events() {
        return system.eventBus();
    }

    @Override
    protected final RuntimeException forCaller(AskFailure failure) {
        if (failure instanceof DeclaredRefusal refusal && refusal.exception().getCause() == null) {
            return refusal.exception(); // nothing to normalize, and no stack trace to fill in
        }
        return DeclaredRefusal.forCaller(system.normalizeFailure(asked(), exceptionOf(failure)));
    }

    @Override
    public final void registeredAt(Slots assigned, int at) {
        slots = assigned;
        index = (byte) at;
    }

    /** Whether the caller has chosen a timeout that is shorter than the system's default. */
    final boolean hasShortTimeout() {
        return timeoutNanos() < BlockingAsk.saturatedNanos(system.askTimeout());
    }

    /** Cancels the timeout. */
    final void cancelTimeout() {
        var assigned = slots;
        if (assigned != null) {
            assigned.clear(Byte.toUnsignedInt(index));
            // Otherwise a retained ask would keep the other asks in its block reachable.
            slots = null;
        }
    }
}
