package dev.casty.runtime.actor.subscription;

import dev.casty.runtime.actor.send.ReceivingCell;
import dev.casty.spi.ActorType;
import java.util.random.RandomGenerator;

/** The actor that owns a subscription, as the subscription sees it. Confined to the actor's thread unless noted. */
public interface Subscriber {
    /** Thread-safe. */
    ReceivingCell cell();

    ActorType<?, ?> type();

    /** Runs a short task on the actor's thread. Thread-safe. */
    void runBetweenMessages(Runnable task);

    /** Whether the instance goes on taking messages, rather than restarting or stopping. */
    boolean isRunning();

    /** Returns the record of failed and refused events, which outlasts a restart. */
    EventAttempts attempts();

    /** Thread-safe. */
    StuckEvents stuckEvents();

    RandomGenerator random();
}
