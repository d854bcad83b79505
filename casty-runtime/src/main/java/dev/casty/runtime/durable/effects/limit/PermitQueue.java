package dev.casty.runtime.durable.effects.limit;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.durable.effects.limit.grant.LimiterType;
import dev.casty.runtime.durable.effects.limit.grant.PermitReport;
import dev.casty.runtime.time.RateLimit;
import dev.casty.spi.LimitSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's share of a limit: the deliveries that wait for a permit, and the permits that the node holds. Thread-safe.
 *
 * <p>A waiting delivery is kept out of its receiver's mailbox, and is put back when it has a permit. Every few seconds it is returned
 * to its sender instead, which repeats it at once without losing its place. Its attempt thus never looks unanswered, and the
 * place of a sender that has stopped is given up.
 */
final class PermitQueue {
    private static final Logger LOG = LoggerFactory.getLogger(PermitQueue.class);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(6);
    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(5);

    /** A permit that has not been used by then is void, because its lease may be about to end. */
    private static final long PERMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(PermitReport.LEASE_MILLIS / 2);

    private final LimitSettings limit;
    private final Platform platform;
    private final boolean isOnlyProcess;
    private final Supplier<LimiterType.Ref> limiter;
    private final long node;
    private final RateLimit warnings = new RateLimit(1, Duration.ofMinutes(1));
    private final Map<String, Place> places = new LinkedHashMap<>();
    private final IdentityHashMap<DeliveredMessage, Permit> permits = new IdentityHashMap<>();
    private long reports;
    private int started;
    private long sweptNanos;
    private boolean isReporting;
    private boolean hasChanged;
    private boolean isClosed;
    private Cancellable timer = () -> {};

    /** {@code delivered} is null while the delivery is on its way back from its sender. */
    private record Place(
            long sinceNanos, long seenNanos, @Nullable DeliveredMessage delivered) {
        boolean isPresent() {
            return delivered != null && !delivered.isDone();
        }
    }

    private enum Stage {
        GRANTED,
        IN_HANDLER,
        REPLYING
    }

    private record Permit(Stage stage, long requestedNanos) {}

    PermitQueue(LimitSettings limit, Platform platform, boolean isOnlyProcess, Supplier<LimiterType.Ref> limiter) {
        this.isOnlyProcess = isOnlyProcess;
        this.limit = limit;
        this.platform = platform;
        this.limiter = limiter;
        node = platform.random().nextLong() + platform.clock().wallMillis();
        sweptNanos = platform.clock().nanoTime();
    }

    /** Returns whether the delivery has a permit. If so, call {@link #handlerReturned} afterward; if not, it has been queued. */
    synchronized boolean begin(DeliveredMessage delivered) {
        long now = platform.clock().nanoTime();
        var permit = permits.remove(delivered);
        if (permit != null && now - permit.requestedNanos() < PERMIT_NANOS) {
            permits.put(delivered, new Permit(Stage.IN_HANDLER, permit.requestedNanos()));
            started++;
            changed();
            return true;
        }
        var before = places.get(delivered.delivery().id());
        places.put(delivered.delivery().id(), new Place(before == null ? now : before.sinceNanos(), now, delivered));
        if (before != null) {
            giveBack(before);
        } else {
            changed();
        }
        return false;
    }

    void handlerReturned(DeliveredMessage delivered) {
        synchronized (this) {
            permits.put(delivered, new Permit(Stage.REPLYING, 0));
        }
        delivered.whenEnded(this::changed);
    }

    /** Gives up the place of a delivery that its sender has withdrawn. */
    synchronized void withdraw(String id) {
        var place = places.remove(id);
        if (place != null) {
            giveBack(place);
        }
    }

    private void giveBack(Place place) {
        var delivered = place.delivered();
        if (delivered != null) {
            platform.callbacks().execute(() -> delivered.rejectAsWaiting(limit.name()));
        }
    }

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
            var unused = CompletableFuture.completedFuture(report)
                    .thenCompose(each -> limiter.get().report(each, REPORT_TIMEOUT))
                    .whenCompleteAsync(
                            (granted, failure) ->
                                    answered(report, now, granted, failure).forEach(DeliveredMessage::transmit),
                            platform.callbacks());
        }
    }

    private synchronized @Nullable PermitReport nextReport(long now) {
        if (isReporting || isClosed) {
            return null;
        }
        isReporting = true;
        hasChanged = false;
        permits.entrySet()
                .removeIf(each -> each.getValue().stage() != Stage.IN_HANDLER
                        && each.getKey().hasEnded());
        sweep(now);
        var oldest = places.values().stream().filter(Place::isPresent).findFirst();
        return new PermitReport(
                limit,
                node,
                isOnlyProcess,
                ++reports,
                permits.size(),
                (int) permits.values().stream()
                        .filter(each -> each.stage() == Stage.GRANTED)
                        .count(),
                started,
                oldest.isEmpty() ? 0 : places.size(),
                oldest.map(each -> TimeUnit.NANOSECONDS.toMillis(now - each.sinceNanos()))
                        .orElse(0L));
    }

    private void sweep(long now) {
        if (now - sweptNanos >= SWEEP_NANOS) {
            sweptNanos = now;
            places.values().removeIf(each -> !each.isPresent() && now - each.seenNanos() > HOLD_NANOS);
            places.replaceAll((id, place) -> {
                if (!place.isPresent() || now - place.seenNanos() < HOLD_NANOS) {
                    return place;
                }
                giveBack(place);
                return new Place(place.sinceNanos(), now, null);
            });
        }
    }

    /** Returns the deliveries that have got a permit. */
    private synchronized List<DeliveredMessage> answered(
            PermitReport report, long sentNanos, @Nullable Integer granted, @Nullable Throwable failure) {
        isReporting = false;
        var admitted = new ArrayList<DeliveredMessage>();
        if (granted == null) {
            if (!isClosed && warnings.take(platform.clock().nanoTime()) >= 0) {
                LOG.warn(
                        "The permits of the limit {} are unavailable, so its work waits: {}",
                        limit.name(),
                        String.valueOf(failure));
            }
            reportAfter(SWEEP_NANOS);
            return admitted;
        }
        started -= report.started();
        for (var each = places.values().iterator(); each.hasNext() && admitted.size() < granted; ) {
            var delivered = each.next().delivered();
            if (delivered != null && !delivered.isDone()) {
                each.remove();
                permits.put(delivered, new Permit(Stage.GRANTED, sentNanos));
                admitted.add(delivered);
            }
        }
        if (hasChanged || admitted.size() < granted) {
            reportAfter(0);
        } else if (!places.isEmpty() || !permits.isEmpty()) {
            reportAfter(places.isEmpty() ? RENEWAL_NANOS : POLL_NANOS);
        }
        return admitted;
    }

    synchronized int waiting() {
        return places.size();
    }

    synchronized int running() {
        return permits.size();
    }

    synchronized void close() {
        isClosed = true;
        timer.cancel();
        places.values().forEach(this::giveBack);
        places.clear();
    }
}
