package dev.casty.runtime.actor.timer;

import dev.casty.inspect.ActorReport;
import dev.casty.runtime.actor.send.ReceivingCell;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The pending timers of one actor. Thread-safe, because any thread may cancel a timer. */
public final class Timers {
    private final Set<Timer> pending = ConcurrentHashMap.newKeySet();

    /** The timers of the start hook that a restart has canceled. Confined to the actor's thread. */
    private Map<Timer.Origin, Timer> interrupted = Map.of();

    /** Converts a duration, capped at half the range of a long so that adding it to a clock reading can't overflow. */
    public static long nanos(Duration duration) {
        return Math.min(TimeUnit.NANOSECONDS.convert(duration), Long.MAX_VALUE / 2);
    }

    /**
     * Starts a timer. An interval of zero makes it a one-shot timer.
     *
     * @param isOfStartHook whether it takes the due time of an equal one that {@link #interruptAll} has canceled
     */
    public Timer start(
            ReceivingCell receiver, Object message, long delayNanos, long intervalNanos, boolean isOfStartHook) {
        var origin = isOfStartHook ? new Timer.Origin(message, delayNanos, intervalNanos) : null;
        var timer = new Timer(this, receiver, message, intervalNanos, origin);
        pending.add(timer);
        var earlier = origin == null || interrupted.isEmpty() ? null : interrupted.remove(origin);
        timer.start(earlier == null ? delayNanos : earlier.nanosLeft());
        return timer;
    }

    /** Adds a timer that never fires. */
    public Timer anchor(ReceivingCell receiver, Timer.Anchor anchor) {
        var timer = new Timer(this, receiver, anchor, 0, null);
        pending.add(timer);
        return timer;
    }

    void remove(Timer timer) {
        pending.remove(timer);
    }

    boolean isPending(Timer timer) {
        return pending.contains(timer);
    }

    public int size() {
        return pending.size();
    }

    public boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Describes the timers, earliest first. */
    public List<ActorReport.Timer> report() {
        return pending.stream()
                .map(Timer::report)
                .sorted(Comparator.comparing(ActorReport.Timer::due))
                .toList();
    }

    /** Returns the messages of the pending timers. */
    public Stream<Object> messages() {
        return pending.stream().map(Timer::message);
    }

    public void cancelAll() {
        pending.forEach(Timer::cancel);
    }

    /** Cancels all timers, and remembers those of the start hook, so that frequent restarts don't keep postponing them. */
    public void interruptAll() {
        interrupted = new HashMap<>();
        pending.stream().filter(each -> each.origin != null).forEach(each -> interrupted.put(each.origin, each));

        cancelAll();
    }
}
