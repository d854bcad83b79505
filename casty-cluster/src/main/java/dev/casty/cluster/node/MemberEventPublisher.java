package dev.casty.cluster.node;

import dev.casty.Cancellable;
import dev.casty.cluster.Member;
import dev.casty.cluster.MemberEvent;
import dev.casty.cluster.membership.MembershipChange;
import dev.casty.cluster.ownership.LoggedChange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs membership changes and delivers them to subscribers, in order, on the callback executor. */
final class MemberEventPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(MemberEventPublisher.class);
    /** How many events may be queued for a slow subscriber before further ones are dropped. */
    private static final int MAX_QUEUED = 10_000;

    private final List<Consumer<? super MemberEvent>> subscribers = new CopyOnWriteArrayList<>();
    private final LinkedBlockingQueue<MemberEvent> queue = new LinkedBlockingQueue<>(MAX_QUEUED);
    private final AtomicInteger undelivered = new AtomicInteger();
    private static final int MAX_RECENT = 100;

    private final Executor callbacks;
    private final LongSupplier clock;
    /** The most recent events, for inspection. Confined to the event loop. */
    private final Deque<LoggedChange> recent = new ArrayDeque<>();

    /** The monotonic time at which each address was declared dead, oldest first. Guarded by itself. */
    private final SequencedMap<String, Long> deaths = new LinkedHashMap<>();

    MemberEventPublisher(Executor callbacks, LongSupplier clock) {
        this.callbacks = callbacks;
        this.clock = clock;
    }

    /** Returns the most recent events, oldest first. Runs on the event loop. */
    List<LoggedChange> recent() {
        return List.copyOf(recent);
    }

    /** Returns when each address was declared dead, for the most recent ones that have had no event since. */
    Map<String, Long> deaths() {
        synchronized (deaths) {
            return Map.copyOf(deaths);
        }
    }

    private void recordDeath(MemberEvent event) {
        var address = event.member().address().toString();
        synchronized (deaths) {
            deaths.remove(address);
            if (event.kind() == MemberEvent.Kind.FAILED) {
                deaths.put(address, clock.getAsLong());
            }
            if (deaths.size() > MAX_RECENT) {
                deaths.pollFirstEntry();
            }
        }
    }

    Cancellable subscribe(Consumer<? super MemberEvent> subscriber) {
        subscribers.add(subscriber);
        return () -> subscribers.remove(subscriber);
    }

    /** Runs on the event loop, so it must not block. */
    void publish(MembershipChange change) {
        var address = change.peer().address();
        var event = new MemberEvent(change.kind(), new Member(address.toString(), address));
        LOG.info("{} {}", event.member(), event.kind());
        recent.addLast(new LoggedChange(
                clock.getAsLong(),
                event.member() + " has " + event.kind().name().toLowerCase(Locale.ROOT)));
        if (recent.size() > MAX_RECENT) {
            recent.removeFirst();
        }
        recordDeath(event);
        if (!subscribers.isEmpty() && queue.offer(event) && undelivered.getAndIncrement() == 0) {
            callbacks.execute(this::drain);
        }
    }

    private void drain() {
        do {
            var event = queue.poll();
            for (var each : subscribers) {
                try {
                    if (event != null) {
                        each.accept(event);
                    }
                } catch (RuntimeException e) {
                    LOG.error(
                            "A member event subscriber threw an exception on {}; it remains subscribed."
                                    + " Fix the subscriber",
                            event,
                            e);
                }
            }
        } while (undelivered.decrementAndGet() > 0);
    }
}
