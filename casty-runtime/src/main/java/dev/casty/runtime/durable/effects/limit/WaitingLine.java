package dev.casty.runtime.durable.effects.limit;

import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.delivery.RequestTag;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries that wait for a permit in one node's memory, in the order of their arrival. Not thread-safe.
 *
 * <p>Every few seconds a delivery is returned to its sender, which repeats it at once without losing its place. Its
 * attempt thus never looks unanswered, and the place of a sender that has stopped is given up.
 */
final class WaitingLine {
    private static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(6);
    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Consumer<DeliveredMessage> giveBack;
    private final Map<String, Place> places = new LinkedHashMap<>();
    private long load;
    private long sweptNanos;

    /** One attempt of a delivery, and the time at which it has arrived. */
    record Waiter(DeliveredMessage delivered, long arrivedNanos) {
        /** Returns the time until the caller stops waiting for the result. */
        long nanosLeft(long now) {
            var tag = delivered.tag();
            return tag == null || tag.kind() != RequestTag.Kind.CALL
                    ? Long.MAX_VALUE
                    : TimeUnit.MILLISECONDS.toNanos(tag.number()) - (now - arrivedNanos);
        }
    }

    /** {@code waiter} is null while the delivery is on its way back from its sender. */
    private record Place(
            long sinceNanos,
            long seenNanos,
            int load,
            @Nullable Waiter waiter) {
        boolean isPresent() {
            return waiter != null && !waiter.delivered().isDone();
        }
    }

    /** {@code giveBack} returns an attempt to its sender. */
    WaitingLine(Consumer<DeliveredMessage> giveBack, long now) {
        this.giveBack = giveBack;
        sweptNanos = now;
    }

    int size() {
        return places.size();
    }

    /** Returns the {@linkplain Backlog#placesOf places} of the deliveries whose senders could wait in storage. */
    long load() {
        return load;
    }

    boolean contains(String id) {
        return places.containsKey(id);
    }

    /** Adds a delivery to the end of the line, or replaces its earlier attempt. */
    void add(Waiter waiter, long now) {
        var position = waiter.delivered().delivery();
        var offer = position.parking();
        var before = places.get(position.id());
        int weight = offer == null ? 0 : Backlog.placesOf(offer.senderBytes());
        places.put(position.id(), new Place(before == null ? now : before.sinceNanos(), now, weight, waiter));
        load += weight;
        if (before != null) {
            release(before);
        }
    }

    /** Returns whether the delivery had a place. */
    boolean remove(String id) {
        var place = places.remove(id);
        if (place != null) {
            release(place);
        }
        return place != null;
    }

    void clear() {
        places.values().forEach(this::release);
        places.clear();
    }

    private void release(Place place) {
        load -= place.load();
        if (place.waiter() != null) {
            giveBack.accept(place.waiter().delivered());
        }
    }

    /** Returns when the oldest delivery that could take a permit began to wait. */
    OptionalLong oldestNanos() {
        return places.values().stream()
                .filter(Place::isPresent)
                .mapToLong(Place::sinceNanos)
                .findFirst();
    }

    /**
     * Removes and returns the first deliveries. Under overload the oldest calls are about to expire, and their replies
     * would come too late, so a call with less than {@code neededNanos} left yields to the others.
     */
    List<Waiter> take(int count, long neededNanos, long now) {
        var taken = new ArrayList<Waiter>();
        takeInto(taken, count, each -> each.nanosLeft(now) > neededNanos);
        takeInto(taken, count, _ -> true);
        return taken;
    }

    private void takeInto(List<Waiter> taken, int count, Predicate<Waiter> isEligible) {
        for (var all = places.values().iterator(); taken.size() < count && all.hasNext(); ) {
            var place = all.next();
            var waiter = place.waiter();
            if (waiter != null && place.isPresent() && isEligible.test(waiter)) {
                all.remove();
                load -= place.load();
                taken.add(waiter);
            }
        }
    }

    void sweep(long now) {
        if (now - sweptNanos < SWEEP_NANOS) {
            return;
        }
        sweptNanos = now;
        for (var all = places.entrySet().iterator(); all.hasNext(); ) {
            var entry = all.next();
            var place = entry.getValue();
            var waiter = place.waiter();
            if (now - place.seenNanos() < HOLD_NANOS) {
                continue;
            }
            if (waiter != null && place.isPresent()) {
                giveBack.accept(waiter.delivered());
                entry.setValue(new Place(place.sinceNanos(), now, place.load(), null));
            } else {
                all.remove();
                load -= place.load();
            }
        }
    }
}
