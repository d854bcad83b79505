package dev.casty.runtime.actor.ask;

import dev.casty.AskException;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import java.time.Duration;
import java.util.concurrent.Executor;

/** The services that an ask needs from the caller's actor system. */
public interface AskEnvironment {
    Dispatcher dispatcher();

    Clock clock();

    Scheduler scheduler();

    /** Returns the bus on which late replies are published as dead letters. */
    EventBus eventBus();

    /** Returns the executor for user callbacks. */
    Executor callbacks();

    /** Returns the timeout for asks that don't specify one. */
    Duration askTimeout();

    PendingRequests pendingRequests();

    /** Called when an ask from this system has timed out. */
    default void askTimedOut(Ask ask) {}

    /** Converts an exception to the form in which a remote caller would get it, so that local callers get the same. */
    default AskException normalizeFailure(ActorEndpoint asked, AskException failure) {
        return failure;
    }
}
