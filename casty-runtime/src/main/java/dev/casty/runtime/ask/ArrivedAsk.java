package dev.casty.runtime.ask;

import dev.casty.AskException;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.event.EventBus;
import dev.casty.runtime.host.DistantAsker;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.host.Participant;
import org.jspecify.annotations.Nullable;

/** The mailbox element for an ask that came from another node. It passes the outcome to a {@link DistantAsker}. */
public final class ArrivedAsk extends Ask {
    private final AskerSystem system;
    private final DistantAsker asker;

    public ArrivedAsk(Object message, Participant asked, AskerSystem system, DistantAsker asker) {
        super(message, asked);
        this.system = system;
        this.asker = asker;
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
    protected void concluded(@Nullable Listener listener) {
        if (Runner.current() != null || isOfNoJournal()) {
            tellAsker();
        } else {
            asker.execute(this::tellAsker);
        }
    }

    private boolean isOfNoJournal() {
        return asked() instanceof HostedActor actor && !actor.actorType().durable();
    }

    private void tellAsker() {
        try {
            var reply = result();
            asker.answered(this, reply);
        } catch (AskException e) {
            asker.refused(e);
        }
    }
}
