package dev.casty.runtime.durable.effects;

import dev.casty.runtime.actor.behavior.Stash;
import dev.casty.runtime.actor.durability.StashPlace;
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
 * state, so the next activation reads it from there, and only its {@link StashPlace} stays in line.
 */
public final class Unstashing {
    private Unstashing() {}

    /** Returns the effects that stay stashed if the running turn succeeds. A transaction writes before it unstashes. */
    public static Set<Object> effectsLeftIn(Stash stash, Turn turn) {
        long unstashed = turn.intents()
                .deferredActions()
                .mapToLong(each -> each instanceof Stash.Unstash order ? order.maxMessages() : 0)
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

    /** Moves the effects that a starting actor has read from its state to their places. They keep their stored order. */
    public static void restoreOrder(Stash stash) {
        if (stash.elements().noneMatch(StashPlace.class::isInstance)) {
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
            if (each instanceof StashPlace place) {
                while (effects.containsKey(place.effectId())) {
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
