package dev.casty.runtime.durable.effects.outbox;

import dev.casty.runtime.durable.parts.OutboxEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The ordered deliveries from one sender to one receiver. A state machine that decides which delivery may be sent next;
 * it sends nothing itself.
 *
 * <p>Deliveries of the same sequence are pipelined up to a window, because a durable receiver rejects any that arrives
 * early. The receiver can't relate two sequences, so the next one waits until the previous one is drained. After a
 * failure the channel backs off and then starts a new round from its oldest unconfirmed delivery (go-back-N). Nothing
 * is pipelined behind a delivery that needs a permit, because it would be rejected for as long as that one waits.
 */
final class DeliveryChannel {
    /** The window for a durable receiver, in {@linkplain PendingDelivery#places places}: 256 deliveries, or 4 MiB. */
    static final int PIPELINED = 256;

    private final int window;
    private final Deque<PendingDelivery> unconfirmed = new ArrayDeque<>();
    /** Always the tail of {@link #unconfirmed}. */
    private final Deque<PendingDelivery> unsent = new ArrayDeque<>();

    private int inFlight;
    private int round;
    private boolean isBackingOff;
    private int awaitedCommits;

    DeliveryChannel(int window) {
        this.window = window;
    }

    boolean isPipelined() {
        return window > 1;
    }

    /** Returns the oldest unconfirmed delivery, or null. */
    @Nullable
    PendingDelivery head() {
        return unconfirmed.peekFirst();
    }

    boolean isUnused() {
        return unconfirmed.isEmpty() && !isBackingOff && awaitedCommits == 0;
    }

    Iterable<PendingDelivery> unconfirmed() {
        return unconfirmed;
    }

    int round() {
        return round;
    }

    /** Adds a delivery that {@link #next} returns when its turn comes. */
    void add(PendingDelivery delivery) {
        unconfirmed.addLast(delivery);
        unsent.addLast(delivery);
    }

    /** Adds a delivery and counts it as in flight, if nothing but its own commit keeps it from being sent. */
    boolean addIfNext(PendingDelivery delivery) {
        if (!unsent.isEmpty() || !hasCapacityFor(delivery)) {
            return false;
        }
        unconfirmed.addLast(delivery);
        inFlight += delivery.places();
        return true;
    }

    /** Removes a delivery whose handler has failed. */
    void rollBack(PendingDelivery delivery) {
        unconfirmed.removeLastOccurrence(delivery);
        if (!unsent.removeLastOccurrence(delivery)) {
            inFlight -= delivery.places();
        }
    }

    /** Returns the delivery to send now and counts it as in flight, or returns null. */
    @Nullable
    PendingDelivery next() {
        while (!unsent.isEmpty() && unsent.getFirst().isHandled) {
            unsent.removeFirst();
        }
        var next = unsent.peekFirst();
        if (next == null || !next.isCommitted || next.finalFailure != null || !hasCapacityFor(next)) {
            return null;
        } else if (next.givingUpFor != null && next != head()) {
            return null; // the receiver would fence off the earlier deliveries too
        }
        inFlight += next.places();
        return unsent.removeFirst();
    }

    private boolean hasCapacityFor(PendingDelivery delivery) {
        var head = head();
        return !isBackingOff
                && awaitedCommits == 0
                && inFlight < window
                && (head == null
                        || head == delivery
                        || (head.entry.sequence() == delivery.entry.sequence()
                                && !delivery.entry.isResent()
                                && !head.isLimited));
    }

    /** Returns the number that the receiver must have handled first, encoded as in {@code DeliveryPosition}. */
    long predecessorOf(PendingDelivery delivery) {
        var entry = delivery.entry;
        return entry.isResent() ? -entry.firstNumber() : delivery == head() ? 0 : entry.number() - 1;
    }

    /** Notes that an attempt has ended. Returns false if it belongs to an earlier round. */
    boolean attemptEnded(PendingDelivery delivery, int ofRound) {
        if (ofRound != round) {
            return false;
        }
        inFlight -= delivery.places();
        return true;
    }

    /** Removes the head, which is confirmed or dead-lettered. */
    void removeHead() {
        var head = unconfirmed.removeFirst();
        if (unsent.peekFirst() == head) {
            unsent.removeFirst();
        }
    }

    @Nullable
    PendingDelivery find(OutboxEntry entry) {
        return unconfirmed.stream()
                .filter(each -> each.entry == entry)
                .findFirst()
                .orElse(null);
    }

    /** Removes a delivery behind the head. An attempt in flight keeps its place in the window until it ends. */
    void remove(PendingDelivery delivery) {
        unconfirmed.remove(delivery);
        unsent.remove(delivery);
    }

    /** Ends the round. Nothing is sent until {@link #resume}. */
    void backOff() {
        round++;
        inFlight = 0;
        isBackingOff = true;
    }

    /** Starts a new round, in which every unconfirmed delivery is sent again. */
    void resume() {
        backOff();
        isBackingOff = false;
        var sent =
                unconfirmed.stream().limit(unconfirmed.size() - unsent.size()).toList();
        sent.reversed().forEach(unsent::addFirst);
    }

    boolean isBackingOff() {
        return isBackingOff;
    }

    boolean hasUnsent() {
        return !unsent.isEmpty();
    }

    /** Holds back further deliveries until {@link #committed}, because they must not overtake the last outcome. */
    void awaitCommit() {
        awaitedCommits++;
    }

    void committed() {
        awaitedCommits--;
    }
}
