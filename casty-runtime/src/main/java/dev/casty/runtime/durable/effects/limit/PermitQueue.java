package dev.casty.runtime.durable.effects.limit;

import dev.casty.Cancellable;
import dev.casty.Health;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.durable.effects.limit.WaitingLine.Waiter;
import dev.casty.runtime.durable.effects.limit.grant.LimiterType;
import dev.casty.runtime.durable.effects.limit.grant.PermitReport;
import dev.casty.runtime.time.RateLimit;
import dev.casty.spi.LimitSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's share of a limit: the deliveries that wait for a permit, and the permits that the node holds. Thread-safe.
 *
 * <p>A delivery waits in the {@link WaitingLine} instead of its receiver's mailbox, and is put back when it has a
 * permit. If the line is full, the delivery joins the {@link Backlog} and waits in its sender's stored state.
 */
final class PermitQueue {
    private static final Logger LOG = LoggerFactory.getLogger(PermitQueue.class);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(5);

    /** A permit that has not been used by then is void, because its lease may be about to end. */
    private static final long PERMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(PermitReport.LEASE_MILLIS / 2);

    private final String name;
    private final Supplier<LimitSettings> settings;
    private final Platform platform;
    private final boolean isOnlyProcess;
    private final Supplier<LimiterType.Ref> limiter;
    private final long node;
    private final RateLimit warnings = new RateLimit(1, Duration.ofMinutes(1));
    private final WaitingLine line;
    private final Backlog backlog;
    private final Throughput throughput = new Throughput();
    private final StallReport stall;
    private final Map<DeliveredMessage, Permit> permits = new LinkedHashMap<>();
    private long reports;
    private int started;
    private long answeredNanos;
    private boolean isReporting;
    private boolean hasChanged;
    private boolean isClosed;
    private Cancellable timer = () -> {};

    private enum Stage {
        GRANTED,
        IN_HANDLER,
        REPLYING
    }

    /** {@code sinceNanos} is the time at which the permit was requested or, once it is in use, the attempt began. */
    private record Permit(Stage stage, Waiter holder, long sinceNanos) {}

    PermitQueue(
            Supplier<LimitSettings> settings,
            Platform platform,
            EventBus events,
            boolean isOnlyProcess,
            LongSupplier heapBytes,
            Supplier<LimiterType.Ref> limiter) {
        this.settings = settings;
        this.platform = platform;
        this.isOnlyProcess = isOnlyProcess;
        this.limiter = limiter;
        name = settings.get().name();
        node = platform.random().nextLong() + platform.clock().wallMillis();
        answeredNanos = platform.clock().nanoTime();
        line = new WaitingLine(this::giveBack, answeredNanos);
        backlog = new Backlog(node, heapBytes);
        stall = new StallReport(name, platform.clock(), events);
    }

    // ---- attempts

    /** Returns whether the delivery has a permit. If so, call {@link #handlerReturned} afterward; if not, it waits. */
    synchronized boolean begin(DeliveredMessage delivered) {
        long now = platform.clock().nanoTime();
        var permit = permits.remove(delivered);
        if (permit == null) {
            enqueue(new Waiter(delivered, now), now);
            return false;
        }
        changed();
        if (permit.holder().nanosLeft(now) <= 0) {
            giveBack(delivered); // its sender repeats it as a withdrawal
            return false;
        } else if (now - permit.sinceNanos() >= PERMIT_NANOS) {
            line.add(permit.holder(), now);
            return false;
        }
        permits.put(delivered, new Permit(Stage.IN_HANDLER, permit.holder(), now));
        started++;
        return true;
    }

    private void enqueue(Waiter waiter, long now) {
        var delivered = waiter.delivered();
        boolean isNew = !line.contains(delivered.delivery().id());
        var offer = isNew ? delivered.delivery().parking() : null;
        var ticket = offer == null
                ? null
                : backlog.arrive(
                        offer.ticket(),
                        line.load(),
                        settings.get(),
                        throughput.intervalMillis(settings.get()),
                        platform.clock().wallMillis());
        if (ticket != null) {
            platform.callbacks().execute(() -> delivered.rejectAsWaiting(name, ticket));
            return;
        }
        line.add(waiter, now);
        if (isNew) {
            changed();
        }
    }

    void handlerReturned(DeliveredMessage delivered) {
        synchronized (this) {
            var permit = Objects.requireNonNull(permits.get(delivered), "permit");
            permits.put(delivered, new Permit(Stage.REPLYING, permit.holder(), permit.sinceNanos()));
        }
        delivered.whenEnded(this::changed);
    }

    /** Gives up the place or the unused permit of a delivery, because this attempt shows that it needs none. */
    void withdraw(DeliveredMessage delivered) {
        // On the receiver's thread, because such an attempt may be next in the mailbox.
        leave(delivered).forEach(each -> each.rejectAsWaiting(name, null));
    }

    /** Returns the delivery's earlier attempts that have a permit and are on their way to the handler. */
    private synchronized List<DeliveredMessage> leave(DeliveredMessage delivered) {
        if (permits.remove(delivered) != null) {
            changed();
            return List.of();
        }
        var position = delivered.delivery();
        if (delivered.isDone() || line.remove(position.id())) {
            return List.of();
        }
        if (position.parking() != null) {
            backlog.leave(position.parking().ticket(), platform.clock().wallMillis());
        }
        return permits.entrySet().stream()
                .filter(each -> each.getValue().stage() == Stage.GRANTED)
                .map(Map.Entry::getKey)
                .filter(each -> each.sequence() == delivered.sequence() && each.number() == delivered.number())
                .toList();
    }

    private void giveBack(DeliveredMessage delivered) {
        platform.callbacks().execute(() -> delivered.rejectAsWaiting(name, null));
    }

    // ---- reports to the limiter

    private synchronized void changed() {
        hasChanged = true;
        if (!isReporting) {
            reportAfter(0);
        }
    }

    private void reportAfter(long nanos) {
        timer.cancel();
        if (!isClosed) {
            timer = platform.scheduler()
                    .schedule(nanos, () -> platform.callbacks().execute(this::report));
        }
    }

    private void report() {
        long now = platform.clock().nanoTime();
        var report = nextReport(now);
        if (report != null) {
            var _ = CompletableFuture.completedFuture(report)
                    .thenCompose(each -> limiter.get().report(each, REPORT_TIMEOUT))
                    .whenCompleteAsync(
                            (granted, failure) -> {
                                if (granted == null) {
                                    failed(failure);
                                } else {
                                    answered(report, now, granted).forEach(DeliveredMessage::transmit);
                                }
                            },
                            platform.callbacks());
        }
    }

    private synchronized @Nullable PermitReport nextReport(long now) {
        if (isReporting || isClosed) {
            return null;
        }
        isReporting = true;
        hasChanged = false;
        removeEnded(now);
        line.sweep(now);
        var oldest = line.oldestNanos();
        return new PermitReport(
                settings.get(),
                node,
                isOnlyProcess,
                ++reports,
                permits.size(),
                (int) permits.values().stream()
                        .filter(each -> each.stage() == Stage.GRANTED)
                        .count(),
                started,
                oldest.isEmpty() ? 0 : line.size(),
                TimeUnit.NANOSECONDS.toMillis(now - oldest.orElse(now)));
    }

    private void removeEnded(long now) {
        for (var all = permits.values().iterator(); all.hasNext(); ) {
            var permit = all.next();
            if (permit.stage() != Stage.IN_HANDLER
                    && permit.holder().delivered().hasEnded()) {
                all.remove();
                if (permit.stage() == Stage.REPLYING) {
                    throughput.attemptEnded(now - permit.sinceNanos());
                }
            }
        }
    }

    /** Returns the deliveries that have got a permit. */
    private synchronized List<DeliveredMessage> answered(PermitReport report, long sentNanos, int granted) {
        long now = platform.clock().nanoTime();
        isReporting = false;
        started -= report.started();
        var admitted = line.take(granted, 2 * throughput.attemptNanos() + POLL_NANOS, now);
        admitted.forEach(each -> permits.put(each.delivered(), new Permit(Stage.GRANTED, each, sentNanos)));
        if (report.wanted() > 0) {
            // Slow answers count, so that an overloaded node recalls fewer senders. Failed reports don't.
            long oldestWait = now - sentNanos + TimeUnit.MILLISECONDS.toNanos(report.waitMillis());
            long waited = Math.min(now - answeredNanos, oldestWait);
            throughput.granted(report.limit(), admitted.size(), waited);
        }
        answeredNanos = now;
        if (granted == PermitReport.STALLED) {
            stall.blocked(line.size() + backlog.parked(platform.clock().wallMillis()), permits.size());
        } else if (report.wanted() > 0 || line.size() == 0) {
            stall.clear();
        }
        if (hasChanged || admitted.size() < granted) {
            reportAfter(0);
        } else if (line.size() > 0 || !permits.isEmpty()) {
            reportAfter(line.size() == 0 ? RENEWAL_NANOS : POLL_NANOS);
        }
        return admitted.stream().map(Waiter::delivered).toList();
    }

    private synchronized void failed(@Nullable Throwable failure) {
        isReporting = false;
        answeredNanos = platform.clock().nanoTime();
        if (isClosed) {
            return;
        }
        if (warnings.take(platform.clock().nanoTime()) >= 0) {
            LOG.warn(
                    "The permits of the limit {} are unavailable, so its work waits: {}",
                    name,
                    String.valueOf(failure));
        }
        stall.unavailable();
        reportAfter(RETRY_NANOS);
    }

    // ---- monitoring

    /** Returns a lower bound if the backlog is not fully known, or NaN instead of a lower bound of zero. */
    synchronized double waiting() {
        long now = platform.clock().wallMillis();
        long known = line.size() + backlog.parked(now);
        return known == 0 && !backlog.isComplete(now) ? Double.NaN : known;
    }

    synchronized int running() {
        return permits.size();
    }

    synchronized Optional<Health.Reason> health() {
        return line.size() == 0 ? Optional.empty() : stall.health();
    }

    synchronized void close() {
        isClosed = true;
        timer.cancel();
        line.clear();
    }
}
