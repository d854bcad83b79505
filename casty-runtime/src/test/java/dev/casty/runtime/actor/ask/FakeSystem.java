package dev.casty.runtime.actor.ask;

import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.manual.ManualDispatcher;
import dev.casty.runtime.manual.ManualTime;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import java.time.Duration;
import java.util.concurrent.Executor;

/** The caller's system, assembled from test doubles. */
record FakeSystem(Dispatcher dispatcher, ManualTime time, EventBus eventBus, Executor callbacks)
        implements AskEnvironment {
    /** For asks that return a future. */
    FakeSystem(EventBus eventBus, Executor callbacks) {
        this(new ManualDispatcher(), new ManualTime(), eventBus, callbacks);
    }

    /** For blocking asks. */
    FakeSystem(EventBus eventBus, Dispatcher dispatcher, ManualTime time) {
        this(dispatcher, time, eventBus, Runnable::run);
    }

    @Override
    public Clock clock() {
        return time;
    }

    @Override
    public Scheduler scheduler() {
        return time;
    }

    @Override
    public Duration askTimeout() {
        return Duration.ofSeconds(5);
    }

    @Override
    public PendingRequests pendingRequests() {
        return new PendingRequests(Long.MAX_VALUE);
    }
}
