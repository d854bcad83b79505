package dev.casty.runtime.durable.effects;

import dev.casty.runtime.actor.behavior.Stash;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.effects.context.InboxItem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Unstashes messages, and lets them outlive a stop or a deletion as those in the mailbox do. Confined to the actor's thread.
 *
 * <p>Each kind takes its own way to the next activation. A message or an ask stays in front of the mailbox, or is forwarded
 * with it. A call or a {@code once} request does the same, as the attempt that it arrived in. A delivery is part of the
 * state, so the next activation reads it from there, and only its {@link Place} stays in line.
 */
public final class Unstashing {
    private Unstashing() {}

    /** A call of {@code unstash} or {@code unstashAll}, which takes effect at the end of its turn. */
    private record Order(Stash stash, boolean isForAll) implements Runnable {
        @Override
        public void run() {
            if (isForAll) {
                stash.unstashAll();
            } else {
                stash.unstashOne();
            }
        }

        long maxMessages() {
            return isForAll ? Integer.MAX_VALUE : 1;
        }
    }

    /** The position of a stored effect among the unstashed messages, from a stop until the next start. */
    private static final class Place extends Envelope {
        private final String effectId;

        Place(String effectId) {
            this.effectId = effectId;
        }

        @Override
        public Object message() {
            return effectId;
        }
    }

    /** Returns the action that a turn defers for {@code unstash} or {@code unstashAll}. */
    public static Runnable order(Stash stash, boolean isForAll) {
        return new Order(stash, isForAll);
    }

    /** Returns the effects that stay stashed if the running turn succeeds. A transaction writes before it unstashes. */
    public static Set<Object> effectsLeftIn(Stash stash, Turn turn) {
        long unstashed = turn.deferredActions()
                .mapToLong(each -> each instanceof Order order ? order.maxMessages() : 0)
                .sum();
        return stash.setAside()
                .skip(unstashed)
                .filter(InboxItem.class::isInstance)
                .collect(Collectors.toSet());
    }

    /** Called before the effects of a keyed actor end, which would tell the senders of its requests to ask again, in any order. */
    public static void requeueRequests(Stash stash, ActorEffects effects) {
        for (var each : stash.takeUnstashed()) {
            var attempt = each instanceof RequestMessage request ? effects.takeBack(request) : each;
            if (attempt != null) {
                stash.addUnstashed(attempt);
            }
        }
    }

    /**
     * Puts a message that a stopped instance had unstashed in line for the next one, unless it ends with the instance.
     *
     * @param isStaying whether the next instance will use this stash, instead of having its messages forwarded
     */
    public static void keepForNextInstance(Stash stash, Object unstashed, boolean isStaying) {
        if (unstashed instanceof InboxItem item && item.hasPlaceInStash() && isStaying) {
            stash.addUnstashed(new Place(item.effectId()));
        } else if (!(unstashed instanceof Input input && input.endsWithInstance())) {
            stash.addUnstashed(unstashed);
        }
    }

    /** Moves the effects that a starting actor has read from its state to their places. They keep their stored order. */
    public static void restoreOrder(Stash stash) {
        if (stash.elements().noneMatch(Place.class::isInstance)) {
            return;
        }
        var effects = new LinkedHashMap<String, InboxItem>();
        var others = new ArrayList<Object>();
        for (var each : stash.takeUnstashed()) {
            if (each instanceof InboxItem item) {
                effects.put(item.effectId(), item);
            } else {
                others.add(each);
            }
        }
        merge(others, effects).forEach(stash::addUnstashed);
    }

    private static List<Object> merge(List<Object> others, SequencedMap<String, InboxItem> effects) {
        var merged = new ArrayList<Object>();
        for (var each : others) {
            if (each instanceof Place place) {
                while (effects.containsKey(place.effectId)) {
                    merged.add(effects.pollFirstEntry().getValue());
                }
            } else {
                merged.add(each);
            }
        }
        merged.addAll(effects.values());
        return merged;
    }
}
