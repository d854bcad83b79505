package dev.casty.runtime.actor.send;

import dev.casty.runtime.actor.ask.AskEnvironment;
import dev.casty.runtime.actor.telemetry.SystemListeners;
import java.time.Duration;

/** The services of an actor system that are needed to send a message. */
public interface SenderSystem extends AskEnvironment {
    SystemListeners listeners();

    /** Returns the timeout for asks that don't specify one. */
    Duration askTimeout();
}
