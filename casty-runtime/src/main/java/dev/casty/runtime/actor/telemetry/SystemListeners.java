package dev.casty.runtime.actor.telemetry;

import dev.casty.Cancellable;
import dev.casty.SystemEvent;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.ClassTags;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The registry of a system's listeners. It is itself a listener that forwards each event to all of them, and never
 * throws.
 */
public final class SystemListeners implements SystemListener {
    private final Clock clock;
    private final @Nullable Scheduler scheduler;
    private final NotificationQueue notifications;
    private final ListenerErrorLog errorLog = new ListenerErrorLog();
    private final MessageCounters counters = new MessageCounters();
    private final ClassTags classTags = new ClassTags();
    private final EffectCounters effectCounters = new EffectCounters(classTags);
    private final StartFailures startFailures;
    private volatile List<SystemListener> all = List.of();
    private volatile boolean logged;
    /** Null while there are no message listeners. Senders and actors read it for every message. */
    private volatile @Nullable MessageListeners messages;

    private boolean closed;

    /** Creates a registry for use without a system. It doesn't sample, and notifies synchronously. */
    public SystemListeners(Clock clock, List<SystemListener> initial) {
        this(clock, null, Runnable::run, initial);
    }

    /** Creates a registry with initial listeners. Without a scheduler, messages are not sampled. */
    public SystemListeners(
            Clock clock, @Nullable Scheduler scheduler, Executor callbacks, List<SystemListener> initial) {
        this.clock = clock;
        this.scheduler = scheduler;
        startFailures = new StartFailures(clock);
        notifications = new NotificationQueue(
                callbacks,
                dropped -> LoggerFactory.getLogger(SystemListeners.class)
                        .warn(
                                "The system's listeners are too slow, and have missed {} events,"
                                        + " so metrics may be too low. Move their slow work to another thread",
                                dropped));
        change(initial);
    }

    /** Returns the message listeners, or null if there are none. Hot paths check {@link ListenerEpoch} first. */
    public @Nullable MessageListeners messages() {
        return messages;
    }

    /** Returns the current thread's message counters, given its runner, or null without message listeners. */
    public @Nullable MessageCounterTable counterTable(@Nullable Runner runner) {
        return messages == null ? null : counters.of(runner);
    }

    /** Whether a listener logs events, in which case the runtime doesn't. */
    public boolean anyLogsEvents() {
        return logged;
    }

    public ClassTags classTags() {
        return classTags;
    }

    public EffectCounters effectCounters() {
        return effectCounters;
    }

    public StartFailures startFailures() {
        return startFailures;
    }

    /** Returns the counts. Messages are counted only while a message listener is registered. */
    public List<Figure> figures() {
        return Stream.of(counters.figures(classTags), effectCounters.figures(), List.of(startFailures.figure()))
                .flatMap(List::stream)
                .toList();
    }

    /** Stops the sampler's timer when the system starts to shut down. */
    public void stopSampling() {
        var watch = messages;
        if (watch != null) {
            watch.stopSampling();
        }
    }

    /** Stops reporting messages after shutdown, so that senders in other systems no longer pay for the check. */
    public synchronized void close() {
        closed = true;
        change(all);
    }

    public synchronized Cancellable add(SystemListener listener) {
        Objects.requireNonNull(listener, "listener");
        // Makes cancellation idempotent, which matters if the same listener was added twice.
        var isRemoved = new AtomicBoolean();
        change(Stream.concat(all.stream(), Stream.of(listener)).toList());
        return () -> remove(listener, isRemoved);
    }

    private synchronized void remove(SystemListener listener, AtomicBoolean isRemoved) {
        var remaining = new ArrayList<>(all);
        if (!isRemoved.getAndSet(true) && remaining.remove(listener)) {
            change(remaining);
        }
    }

    private void change(List<SystemListener> now) {
        all = List.copyOf(now);
        logged = all.stream().anyMatch(SystemListener::logsEvents);
        var messageListeners = all.stream()
                .filter(MessageListener.class::isInstance)
                .map(MessageListener.class::cast)
                .toArray(MessageListener[]::new);
        var before = messages;
        var next = closed || messageListeners.length == 0
                ? null
                : new MessageListeners(messageListeners, clock, errorLog, samplerFor(messageListeners));
        stopSampling();
        messages = next;
        if (before != null || next != null) {
            ListenerEpoch.change(
                    countActive(next) - countActive(before), countUnsampled(next) - countUnsampled(before));
        }
    }

    private static int countActive(@Nullable MessageListeners watch) {
        return watch == null ? 0 : 1;
    }

    private static int countUnsampled(@Nullable MessageListeners watch) {
        return watch == null || watch.isSampled() ? 0 : 1;
    }

    private @Nullable MessageSampler samplerFor(MessageListener[] listeners) {
        return scheduler != null && Stream.of(listeners).allMatch(MessageListener::sampled)
                ? new MessageSampler(scheduler)
                : null;
    }

    private void notifyEach(Consumer<SystemListener> notification) {
        for (var listener : all) {
            try {
                notification.accept(listener);
            } catch (Throwable e) {
                errorLog.add(listener, e);
            }
        }
    }

    private void notifyLater(Consumer<SystemListener> notification) {
        if (!all.isEmpty()) {
            notifications.add(() -> notifyEach(notification));
        }
    }

    @Override
    public void handlerRunsLong(ActorInfo actor, @Nullable Object message, Duration time) {
        notifyLater(each -> each.handlerRunsLong(actor, message, time));
    }

    @Override
    public void journalWritten(JournalWrite write) {
        notifyLater(each -> each.journalWritten(write));
    }

    @Override
    public void linkUp(String node) {
        notifyLater(each -> each.linkUp(node));
    }

    @Override
    public void linkDown(String node) {
        notifyLater(each -> each.linkDown(node));
    }

    @Override
    public void askTimedOut(ActorInfo asked, Object message) {
        notifyEach(each -> each.askTimedOut(asked, message));
    }

    @Override
    public void effectStuck(StuckEffect effect) {
        notifyLater(each -> each.effectStuck(effect));
    }

    @Override
    public void actorStarted(ActorInfo actor) {
        if (!startFailures.isEmpty()) {
            startFailures.remove(actor.path());
        }
        if (!all.isEmpty()) {
            notifyEach(each -> each.actorStarted(actor));
        }
    }

    @Override
    public void actorStopped(ActorInfo actor, boolean passivated) {
        if (!all.isEmpty()) {
            notifyEach(each -> each.actorStopped(actor, passivated));
        }
    }

    @Override
    public void event(SystemEvent event, @Nullable Class<?> actor) {
        if (!all.isEmpty()) {
            notifyEach(each -> each.event(event, actor));
        }
    }
}
