package dev.casty.runtime.telemetry;

import dev.casty.Cancellable;
import dev.casty.SystemEvent;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.JournalWrite;
import dev.casty.telemetry.MessageListener;
import dev.casty.telemetry.StuckEffect;
import dev.casty.telemetry.SystemListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The registry of a system's listeners. It is itself a listener that forwards each event to all of them, and never
 * throws.
 */
public final class Listeners implements SystemListener {
    private final Clock clock;
    private final @Nullable Scheduler scheduler;
    private final Backlog backlog;
    private final Complaints complaints = new Complaints();
    private final Tallies tallies = new Tallies();
    private volatile List<SystemListener> all = List.of();
    private volatile boolean logged;
    /** Null while there are no message listeners. Senders and actors read it for every message. */
    private volatile @Nullable MessageWatch messages;

    private boolean closed;

    /** Creates a registry for use without a system. It doesn't sample, and notifies synchronously. */
    public Listeners(Clock clock, List<SystemListener> first) {
        this(clock, null, Runnable::run, first);
    }

    /** Creates a registry with initial listeners. Without a scheduler, messages are not sampled. */
    public Listeners(Clock clock, @Nullable Scheduler scheduler, Executor callbacks, List<SystemListener> first) {
        this.clock = clock;
        this.scheduler = scheduler;
        backlog = new Backlog(
                callbacks,
                dropped -> LoggerFactory.getLogger(Listeners.class)
                        .warn("The system's listeners are too slow, and have missed {} events", dropped));
        change(first);
    }

    /** Returns the message listeners, or null if there are none. Hot paths check {@link Attention} first. */
    public @Nullable MessageWatch messages() {
        return messages;
    }

    /** Returns the current thread's message counters, given its runner, or null without message listeners. */
    public @Nullable Tally tally(@Nullable Runner runner) {
        return messages == null ? null : tallies.of(runner);
    }

    /** Whether a listener logs events, in which case the runtime doesn't. */
    public boolean logTheirEvents() {
        return logged;
    }

    /** Returns the counts of the messages that were handled while a message listener was registered. */
    public List<Figure> figures() {
        return tallies.figures();
    }

    /** Stops the sampler's timer when the system starts to shut down. */
    public void end() {
        var watch = messages;
        if (watch != null) {
            watch.end();
        }
    }

    /** Stops reporting messages after shutdown, so that senders in other systems no longer pay for the check. */
    public synchronized void close() {
        closed = true;
        change(all);
    }

    public synchronized Cancellable add(SystemListener listener) {
        var added = new Added(Objects.requireNonNull(listener, "listener"));
        change(Stream.concat(all.stream(), Stream.of(listener)).toList());
        return () -> remove(added);
    }

    private synchronized void remove(Added added) {
        var left = new ArrayList<>(all);
        if (!added.removed && left.remove(added.listener)) {
            added.removed = true;
            change(left);
        }
    }

    private void change(List<SystemListener> now) {
        all = List.copyOf(now);
        logged = all.stream().anyMatch(SystemListener::logsEvents);
        var ofMessages = all.stream()
                .filter(MessageListener.class::isInstance)
                .map(MessageListener.class::cast)
                .toArray(MessageListener[]::new);
        var before = messages;
        var next = closed || ofMessages.length == 0
                ? null
                : new MessageWatch(ofMessages, clock, complaints, samplesFor(ofMessages));
        end();
        messages = next;
        if (before != null || next != null) {
            Attention.change(watches(next) - watches(before), unsampled(next) - unsampled(before));
        }
    }

    private static int watches(@Nullable MessageWatch watch) {
        return watch == null ? 0 : 1;
    }

    private static int unsampled(@Nullable MessageWatch watch) {
        return watch == null || watch.isSampled() ? 0 : 1;
    }

    private @Nullable Samples samplesFor(MessageListener[] listeners) {
        return scheduler != null && Stream.of(listeners).allMatch(MessageListener::sampled)
                ? new Samples(scheduler)
                : null;
    }

    /** Makes cancellation idempotent, which matters if the same listener was added twice. */
    private static final class Added {
        private final SystemListener listener;
        private boolean removed;

        Added(SystemListener listener) {
            this.listener = listener;
        }
    }

    private void tell(Consumer<SystemListener> news) {
        for (var listener : all) {
            try {
                news.accept(listener);
            } catch (Throwable e) {
                complaints.add(listener, e);
            }
        }
    }

    private void tellLater(Consumer<SystemListener> news) {
        if (!all.isEmpty()) {
            backlog.add(() -> tell(news));
        }
    }

    @Override
    public void handlerRunsLong(ActorInfo actor, @Nullable Object message, Duration time) {
        tellLater(each -> each.handlerRunsLong(actor, message, time));
    }

    @Override
    public void journalWritten(JournalWrite write) {
        tellLater(each -> each.journalWritten(write));
    }

    @Override
    public void linkUp(String node) {
        tellLater(each -> each.linkUp(node));
    }

    @Override
    public void linkDown(String node) {
        tellLater(each -> each.linkDown(node));
    }

    @Override
    public void askTimedOut(ActorInfo asked, Object message) {
        tell(each -> each.askTimedOut(asked, message));
    }

    @Override
    public void effectStuck(StuckEffect effect) {
        tellLater(each -> each.effectStuck(effect));
    }

    @Override
    public void actorStarted(ActorInfo actor) {
        if (!all.isEmpty()) {
            tell(each -> each.actorStarted(actor));
        }
    }

    @Override
    public void actorStopped(ActorInfo actor, boolean passivated) {
        if (!all.isEmpty()) {
            tell(each -> each.actorStopped(actor, passivated));
        }
    }

    @Override
    public void event(SystemEvent event, @Nullable Class<?> actor) {
        if (!all.isEmpty()) {
            tell(each -> each.event(event, actor));
        }
    }
}
