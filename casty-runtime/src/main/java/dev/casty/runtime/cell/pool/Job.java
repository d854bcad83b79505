package dev.casty.runtime.cell.pool;

import dev.casty.ActorStoppedException;
import dev.casty.SystemEvent;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.WaitEdge;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.cell.Cell;
import dev.casty.spi.ActorType;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The receiver of one message to a pool, as its sender sees it. It stands for the worker once that is known, which lets
 * deadlock detection follow an ask through the pool. Thread-safe.
 */
final class Job implements ActorEndpoint {
    private final ActorPool pool;

    /** The message or its envelope. Published by the pool's lock. */
    private @Nullable Object element;

    private volatile @Nullable Cell worker;

    Job(ActorPool pool) {
        this.pool = pool;
    }

    @Override
    public void deliver(Object delivered) {
        element = delivered;
        pool.submit(this);
    }

    Object element() {
        return Objects.requireNonNull(element, "element");
    }

    Object message() {
        return element instanceof Envelope envelope ? envelope.message() : element();
    }

    /** Whether it is an ask whose caller has stopped waiting. */
    boolean isExpired() {
        return element instanceof Ask ask && ask.isDone();
    }

    void handTo(Cell free) {
        worker = free;
        free.enqueue(element());
    }

    /** Ends a job that no worker has seen. */
    void reject(String reason) {
        if (element instanceof Ask ask) {
            var text = path() + " did not handle " + Descriptions.name(ask.message()) + ", because " + reason;
            ask.fail(() -> new ActorStoppedException(text, null, false));
        } else {
            deadLetter(element(), reason);
        }
    }

    @Override
    public @Nullable WaitEdge currentWait() {
        var known = worker;
        return known == null ? null : known.currentWait();
    }

    @Override
    public boolean awaitBriefly(BooleanSupplier done) {
        var known = worker;
        return known == null ? done.getAsBoolean() : known.awaitBriefly(done);
    }

    @Override
    public void deadLetter(Object message, String reason) {
        pool.events()
                .publish(new SystemEvent.DeadLetter(path(), ObservedMessage.unwrap(message), reason), actorClass());
    }

    @Override
    public String path() {
        return pool.path();
    }

    @Override
    public String node() {
        return pool.system().name();
    }

    @Override
    public Class<?> actorClass() {
        return knownType().actorClass();
    }

    @Override
    public ActorType<?, ?> knownType() {
        return pool.workerType();
    }
}
