package dev.casty.runtime.cell;

import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.work.Departure;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Detects when a set of actors and their descendants have handled all messages sent to them so far, and have released
 * the messages that they sent in response. An actor that hangs, or backs off with a non-empty mailbox, delays it.
 */
public final class Drain {
    private final AtomicInteger pending = new AtomicInteger(1);
    private final Runnable done;
    private volatile boolean hasFoundMessages;

    private Drain(Runnable done) {
        this.done = done;
    }

    /** Starts draining. {@code done} is called once, on any thread, and must be fast. */
    public static Drain of(Collection<Cell> actors, Runnable done) {
        var drain = new Drain(done);
        actors.forEach(drain::visit);
        drain.countDown();
        return drain;
    }

    /** Whether any mailbox contained a message. If none did, the drain has caused no further messages either. */
    public boolean hasFoundMessages() {
        return hasFoundMessages;
    }

    public boolean isDone() {
        return pending.get() == 0;
    }

    private void visit(Cell actor) {
        pending.incrementAndGet();
        actor.runBetweenMessages(() -> {
            Children.list(actor).forEach(this::visit);
            if (UnfinishedWork.delays(actor, Departure.SHUTDOWN)) {
                hasFoundMessages = true;
                actor.enqueue(new Barrier(() -> countDownAfterCommit(actor)));
            } else {
                countDownAfterCommit(actor);
            }
        });
    }

    /** The messages that a durable actor has sent wait for its journal. */
    private void countDownAfterCommit(Cell actor) {
        actor.afterOwnCommit(DeferredEffect.of(this::countDown, (reason, cause) -> countDown()));
    }

    private void countDown() {
        if (pending.decrementAndGet() == 0) {
            done.run();
        }
    }
}
