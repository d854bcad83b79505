package dev.casty.tests.puppet;

import dev.casty.ActorContext;
import dev.casty.ActorRef;
import dev.casty.Directive;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The hooks and the log of a {@link Puppet} or {@link Guardian}, shared by all instances of the actor. */
public final class Script {
    /** Code to run in a hook. */
    @FunctionalInterface
    public interface Step {
        void run() throws Throwable;
    }

    /** Code to run in a hook that has a context. */
    @FunctionalInterface
    public interface ContextStep {
        void run(ActorContext<?> context) throws Throwable;
    }

    /** Decides how a parent handles the failure of a child. */
    @FunctionalInterface
    public interface Verdict {
        Directive of(ActorRef child, Throwable cause) throws Throwable;
    }

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final AtomicInteger instances = new AtomicInteger();

    /** Runs in the constructor. */
    public volatile Step onConstruct = () -> {};
    /** Runs in {@code @OnStart}. */
    public volatile ContextStep onStart = ctx -> {};
    /** Runs in {@code @PostRestart}. */
    public volatile ContextStep onPostRestart = ctx -> {};
    /** Runs in {@code @PreRestart}. */
    public volatile ContextStep onPreRestart = ctx -> {};
    /** Runs in {@code @OnStop}. */
    public volatile ContextStep onStop = ctx -> {};
    /** Runs in {@code @OnChildFailure}. */
    public volatile Verdict onChildFailure = (child, cause) -> null;

    /** Returns the number of a new instance, starting at 1. */
    int newInstance() {
        return instances.incrementAndGet();
    }

    /** Returns the number of instances created so far. */
    public int instances() {
        return instances.get();
    }

    /** Appends to the log. */
    public void note(String text) {
        log.add(text);
    }

    /** Returns a copy of the log. */
    public List<String> log() {
        return List.copyOf(log);
    }

    /** Clears the log and the instance count. */
    public void forget() {
        log.clear();
        instances.set(0);
    }
}
