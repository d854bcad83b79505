package dev.casty.runtime.actor.send;

import dev.casty.runtime.actor.ask.AskEnvironment;
import dev.casty.runtime.actor.telemetry.SystemListeners;

/** The services of an actor system that are needed to send a message. */
public interface SenderSystem extends AskEnvironment {
    SystemListeners listeners();
}
