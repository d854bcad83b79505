package dev.casty.runtime.ask;

import dev.casty.AskException;
import dev.casty.runtime.event.EventBus;
import dev.casty.runtime.host.Participant;
import dev.casty.runtime.time.Expiring;
import org.jspecify.annotations.Nullable;

/** An ask from a local caller, whose timeout is registered with the scheduler until there is an outcome. */
abstract class TimedAsk extends Ask implements Expiring {
    private final AskerSystem system;
    private @Nullable Place place;
    /** Unsigned. A byte fits next to the flags of {@link Ask}, in a cache line that is fetched for every ask anyway. */
    private byte index;

    TimedAsk(Object message, Participant asked, AskerSystem system) {
        super(message, asked);
        this.system = system;
    }

    final AskerSystem system() {
        return system;
    }

    @Override
    protected final EventBus events() {
        return system.eventBus();
    }

    @Override
    protected final AskException asSeen(AskException why) {
        return system.asSeenAnywhere(asked(), why);
    }

    @Override
    public final void keptAt(Place kept, int at) {
        place = kept;
        index = (byte) at;
    }

    /** Cancels the timeout. */
    final void leavePlace() {
        var kept = place;
        if (kept != null) {
            kept.leave(Byte.toUnsignedInt(index));
            // Otherwise a retained ask would keep the other asks in its block reachable.
            place = null;
        }
    }
}
