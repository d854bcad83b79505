package dev.casty.runtime.durable.effects.wakeup;

import dev.casty.Health;
import dev.casty.runtime.time.Clock;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether the actors of a system may be woken for their reminders and deliveries: not before the application
 * has started background work, and less and less often for an actor that can't be reactivated. Thread-safe.
 */
public final class WakeUpGate {
    private static final long FIRST_DELAY_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long MAX_DELAY_NANOS = TimeUnit.HOURS.toNanos(1);
    /** Further actors are tried whenever the journal reports them. */
    private static final int MAX_POSTPONED = 100_000;

    /** A parent may take a while to spawn its child, and a rollout to reach the node that owns an actor. */
    public static final Duration QUIET_TIME = Duration.ofMinutes(1);

    /** An actor that the journal doesn't report again within this time has moved, or is no longer due. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long CLOCK_TOLERANCE_MILLIS = 1_000;

    private final Clock clock;
    private final Runnable clockWasSetBack;
    private final CompletableFuture<Boolean> opened = new CompletableFuture<>();
    private final Map<String, Postponement> postponed = new ConcurrentHashMap<>();
    private long clockOffsetMillis;

    private record Postponement(long sinceNanos, long untilNanos) {
        boolean isOutdated(long nowNanos) {
            return nowNanos - untilNanos > GRACE_NANOS;
        }
    }

    /** {@code clockWasSetBack} is called on the scheduler's thread. */
    public WakeUpGate(Clock clock, boolean isOpen, Runnable clockWasSetBack) {
        this.clock = clock;
        this.clockWasSetBack = clockWasSetBack;
        clockOffsetMillis = clockOffsetMillis();
        if (isOpen) {
            open();
        }
    }

    /** Whether background work has started. */
    public boolean isOpen() {
        return opened.isDone();
    }

    /** Starts background work. Returns false if it had already started. */
    public boolean open() {
        return opened.complete(true);
    }

    public void whenOpen(Runnable task) {
        var _ = opened.thenRun(task);
    }

    /** Notes that an actor is due but could not be reactivated, and returns for how long that has been so. */
    public Duration postpone(String path) {
        long now = clock.nanoTime();
        var known = postponed.get(path);
        long since = known == null ? now : known.sinceNanos();
        if (known != null || postponed.size() < MAX_POSTPONED) {
            postponed.put(
                    path, new Postponement(since, now + Math.clamp(now - since, FIRST_DELAY_NANOS, MAX_DELAY_NANOS)));
        }
        return Duration.ofNanos(now - since);
    }

    /** Like {@link #postpone}, but without a delay, for an actor that another node may soon be able to create. */
    public void refused(String path) {
        long now = clock.nanoTime();
        var known = postponed.get(path);
        long since = known == null || known.isOutdated(now) ? now : known.sinceNanos();
        if (known != null || postponed.size() < MAX_POSTPONED) {
            postponed.put(path, new Postponement(since, now));
        }
    }

    /** Returns the number of due actors whose reactivation has been failing for the {@link #QUIET_TIME}. */
    public long stranded() {
        return strandedNanos().getCount();
    }

    /** Returns a warning if any actor is {@linkplain #stranded stranded}. */
    public Optional<Health.Reason> health() {
        var stranded = strandedNanos();
        return stranded.getCount() == 0
                ? Optional.empty()
                : Optional.of(Health.Reason.warning(
                        "actors with due work that can't be reactivated: " + stranded.getCount()
                                + "; the log has the cause",
                        clock.instant().minusNanos(stranded.getMax())));
    }

    private LongSummaryStatistics strandedNanos() {
        long now = clock.nanoTime();
        postponed.values().removeIf(each -> each.isOutdated(now));
        return postponed.values().stream()
                .mapToLong(each -> now - each.sinceNanos())
                .filter(nanos -> nanos >= QUIET_TIME.toNanos())
                .summaryStatistics();
    }

    public boolean isPostponed(String path) {
        var known = postponed.get(path);
        return known != null && known.untilNanos() - clock.nanoTime() > 0;
    }

    /** Notes that an actor is running again. */
    public void activated(String path) {
        if (!postponed.isEmpty()) {
            postponed.remove(path);
        }
    }

    /** Compares the wall clock with the monotonic one. */
    public void observeClock() {
        boolean wasSetBack;
        synchronized (this) {
            long before = clockOffsetMillis;
            clockOffsetMillis = clockOffsetMillis();
            wasSetBack = before - clockOffsetMillis > CLOCK_TOLERANCE_MILLIS;
        }
        if (wasSetBack) {
            clockWasSetBack.run();
        }
    }

    private long clockOffsetMillis() {
        return clock.wallMillis() - TimeUnit.NANOSECONDS.toMillis(clock.nanoTime());
    }
}
