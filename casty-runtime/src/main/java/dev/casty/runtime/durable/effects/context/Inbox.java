package dev.casty.runtime.durable.effects.context;

import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.durable.effects.context.InboxItem.Place;
import dev.casty.runtime.durable.raw.RequiredComponentException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Offers a durable actor the messages that it owes itself: stashed deliveries, replies, the results of calls, and reminders.
 * Their senders are done with them, so the inbox counts their attempts, backs off, and offers them again to each new instance.
 * Confined to the actor's thread.
 *
 * <p>An {@link InboxItem} overtakes the mailbox, but never an earlier item of the same channel that is backing off.
 */
public final class Inbox {
    private final Activation activation;

    /** The unfinished items, oldest first, by what they stand for. */
    private final Map<Object, InboxItem> items = new LinkedHashMap<>();

    /** The channels with an item that waits. */
    private Set<Long> heldBack = Set.of();

    Inbox(Activation activation) {
        this.activation = activation;
    }

    /** Adds an item that the next {@link #resume} offers, unless the inbox has one for the same source. */
    void add(InboxItem item) {
        items.putIfAbsent(item.source, item);
    }

    /** Adds an item like {@link #add}, and queues it unless it has to wait. */
    public void offer(InboxItem item) {
        add(item);
        attempt(items.getOrDefault(item.source, item));
    }

    public boolean contains(Object source) {
        return items.containsKey(source);
    }

    @Nullable
    InboxItem get(Object source) {
        return items.get(source);
    }

    /** Forgets the item of a source that has ended. */
    public void remove(Object source) {
        var item = items.remove(source);
        if (item != null && item.retry != null) {
            item.retry.cancel();
        }
    }

    /** Offers the items that wait, in order. */
    public void resume() {
        if (activation.canHandle()) {
            heldBack = Set.of();
        }
        if (!items.isEmpty()) {
            List.copyOf(items.values()).forEach(this::attempt);
        }
    }

    /** A restart has discarded the queued and the stashed items. */
    public void restarted() {
        List.copyOf(items.values()).forEach(this::putBack);
    }

    /** Whether a message on one of these channels has to wait for an item's retry. */
    public boolean holdsBack(List<Long> channels) {
        return !heldBack.isEmpty() && channels.stream().anyMatch(heldBack::contains);
    }

    /** Returns whether an item whose turn has come is still to be handled. */
    boolean admit(InboxItem item) {
        item.place = Place.WAITING;
        if (items.get(item.source) != item || holdsBack(item.channels())) {
            return false;
        } else if (!item.isPending()) {
            remove(item.source);
            return false;
        }
        item.place = Place.RUNNING;
        return true;
    }

    void putBack(InboxItem item) {
        item.place = Place.WAITING;
        if (!item.waitsHere()) {
            remove(item.source);
        }
    }

    private void attempt(InboxItem item) {
        if (item.place != Place.WAITING || items.get(item.source) != item) {
            return;
        } else if (!item.isPending() || item.endsWithoutHandler()) {
            remove(item.source);
        } else if (holdsBack(item.channels()) || !tryToQueue(item)) {
            holdBack(item);
        }
        item.moved();
    }

    private void holdBack(InboxItem item) {
        heldBack = heldBack.isEmpty() ? new HashSet<>() : heldBack;
        heldBack.addAll(item.channels());
    }

    private boolean tryToQueue(InboxItem item) {
        long wait = activation.failures.isEmpty()
                ? 0
                : activation.failures.waitNanos(item.subject().key());
        if (wait > 0) {
            retryWithin(item, wait);
        }
        if (wait > 0 || !activation.canHandle() || !item.isReady()) {
            putBack(item);
            return false;
        }
        try {
            item.content = item.decode();
        } catch (RuntimeException e) { // from a codec, or from the constructor of the message
            item.undecodable(e);
            return false;
        }
        var parked = activation.failures.isEmpty()
                ? null
                : activation.failures.ifParked(item.subject().key());
        if (parked != null && parked.attempts().isExhausted()) {
            giveUp(
                    item,
                    new IllegalStateException(parked.lastCause()),
                    parked.attempts().total());
            return false;
        }
        item.place = Place.QUEUED;
        activation.host.enqueueFirst(item);
        return true;
    }

    private void retryWithin(InboxItem item, long nanos) {
        if (item.retry == null) {
            item.retry =
                    new ActivationTimer(activation, item.channels().isEmpty() ? () -> attempt(item) : this::resume);
        }
        item.retry.setWithin(nanos);
    }

    /** Counts a failed attempt, and retries the item or gives it up. */
    public void failed(InboxItem item, Throwable cause, RetryPolicy policy, boolean isLast) {
        var subject = item.subject();
        var attempts = cause instanceof RequiredComponentException // a release with the component will handle it
                ? activation.failures.missed(subject, cause)
                : activation.failures.failed(subject, policy, isLast, cause);
        holdBack(item);
        if (attempts.isExhausted()) {
            giveUp(item, cause, attempts.total());
        } else if (item.waitsHere()) {
            retryWithin(item, attempts.waitNanos(activation.nanoTime()));
        }
    }

    private void giveUp(InboxItem item, Throwable cause, int attempts) {
        activation.failures.clear(item.subject().key());
        remove(item.source);
        item.giveUp(cause, attempts);
        activation.runBetweenMessages(this::resume);
    }
}
