package dev.casty.testkit;

import dev.casty.Recipient;
import dev.casty.spi.Forwarding;
import dev.casty.spi.GeneratedRef;
import dev.casty.testkit.scheduler.SimulationScheduler;
import dev.casty.testkit.stub.StubActor;

/**
 * A {@link Recipient} that records the messages it receives, for the assertions that it inherits from {@link Inbox}.
 * Create one with {@link Simulation#probe}.
 *
 * <p>A probe can be stored in the state of a durable actor and sent to other nodes, provided that some actor class of
 * the application accepts messages of type {@code M}. Otherwise the messages have no codec, and the probe works only
 * within one system.
 *
 * @param <M> the message type
 * @since 0.1.0
 */
public final class Probe<M> extends Inbox<M> implements Recipient<M>, Forwarding {
    private final StubActor<?> stub;

    Probe(SimulationScheduler scheduler, StubActor<?> stub, Class<M> type) {
        super(scheduler);
        this.stub = stub;
        stub.setHandler((message, asked) -> {
            add(type.cast(message));
            return null;
        });
    }

    @Override
    public void send(M message) {
        ref().tellUntyped(message);
    }

    @Override
    public GeneratedRef ref() {
        return GeneratedRef.of(stub.ref());
    }

    @Override
    String name() {
        return stub.path();
    }

    @Override
    public String toString() {
        return "Probe(" + name() + ")";
    }
}
