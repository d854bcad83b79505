package dev.casty.runtime.durable.effects.stream;

import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.Platform;
import java.util.concurrent.RejectedExecutionException;

/** The services that the feeds and subscriptions of one system share. */
record FeedContext(Platform platform, EventBus events, EventWatches watches, EmitterLocator emitters) {
    /** Runs a task that may block or call application code. */
    void execute(Runnable task) {
        try {
            platform.callbacks().execute(task);
        } catch (RejectedExecutionException closed) {
            task.run();
        }
    }

    long nanoTime() {
        return platform.clock().nanoTime();
    }
}
