package dev.casty.runtime.durable.effects.outbox;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.delivery.ParkingOffer;
import dev.casty.runtime.actor.delivery.QueueTicket;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.time.ExponentialBackoff;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passivates a keyed sender whose deliveries all wait for the time on a {@link QueueTicket}. It doesn't wait for the
 * idle time, because a burst of such senders would fill the heap before then. If the memory budget wants to evict the
 * sender, its deliveries may also wait for their next retry. Confined to the actor's thread.
 */
final class DeliveryParking {
    /** Each activation repeats the head of every channel, so a sender with many receivers stays in memory. */
    private static final int MAX_DESTINATIONS = 16;

    /** Keeps a sender whose clock is ahead of the receiver's from repeating its delivery in a loop. */
    private static final long MIN_WAIT_MILLIS = 1_000;

    // Other bookkeeping may keep the actor in memory for a moment, so its passivation is retried.
    private static final long FIRST_CHECK_MILLIS = 20;
    private static final long MAX_CHECK_MILLIS = 10_000;

    private final Activation activation;
    private final SequenceSweeper sweeper;
    private final Collection<Destination> destinations;
    private final ActivationTimer check;
    private final ExponentialBackoff checkDelay = ExponentialBackoff.ofMillis(FIRST_CHECK_MILLIS, MAX_CHECK_MILLIS);
    private boolean isComplete;

    /** The number of failing deliveries that the wake time covers. */
    private int retries;

    /** {@code destinations} is a view of the sender's destinations. */
    DeliveryParking(Activation activation, SequenceSweeper sweeper, Collection<Destination> destinations) {
        this.activation = activation;
        this.sweeper = sweeper;
        this.destinations = destinations;
        check = new ActivationTimer(activation, this::passivateIfComplete);
    }

    /** Returns null unless the sender could be passivated while the delivery waits. */
    @Nullable
    ParkingOffer offerFor(PendingDelivery delivery) {
        return isPossible() && !activation.parts.isDeleted()
                ? new ParkingOffer(activation.persistence.storedBytes(), delivery.entry.ticket())
                : null;
    }

    private boolean isPossible() {
        return activation.type().key() != null
                && activation.persistence.wakesActors()
                && destinations.size() <= MAX_DESTINATIONS;
    }

    /**
     * Lets the sender be passivated if each of its channels is empty, parked or backing off after a failure. Their
     * timers keep running, so nothing changes for a sender that stays in memory after all.
     */
    void parkRetries() {
        if (retries > 0 || !isPossible()) {
            return;
        }
        long waitNanos = Long.MAX_VALUE;
        int failing = 0;
        for (var destination : destinations) {
            var head = destination.channel.head();
            if (head != null && !destination.isParked()) {
                if (!onlyAwaitsRetry(destination, head)) {
                    return;
                }
                waitNanos = Math.min(waitNanos, activation.failures.waitNanos(head.entry.id()));
                failing++;
            }
        }
        if (failing > 0) {
            retries = failing;
            complete(activation.wakeForRetry(waitNanos));
        }
    }

    /** An outcome that exists only in memory rules that out. */
    private boolean onlyAwaitsRetry(Destination destination, PendingDelivery head) {
        return destination.channel.isBackingOff()
                && destination.awaitsRetry()
                && head.lastAttempt == null
                && head.reply == null
                && head.givingUpFor == null
                && head.finalFailure == null
                && activation.failures.isFailing(head.entry.id());
    }

    /** Returns the number of failing deliveries that the wake time covers. */
    int retries() {
        return retries;
    }

    /** Stores the ticket of a channel's head, and returns the nanoseconds for which the channel has to back off. */
    long park(Destination destination, PendingDelivery head, QueueTicket ticket) {
        long now = activation.wallMillis();
        destination.parkedUntilMillis = Math.max(ticket.wakeMillis(), now + MIN_WAIT_MILLIS);
        activation.parts.outbox().park(head.entry, ticket);
        checkDelay.reset();
        check.setWithin(0);
        return TimeUnit.MILLISECONDS.toNanos(destination.parkedUntilMillis - now);
    }

    /** Whether every pending delivery is on a parked channel, and the wake time covers them. */
    boolean isComplete() {
        return isComplete;
    }

    /** Notes that the sender has a delivery to attempt. */
    void interrupt() {
        if (isComplete) {
            isComplete = false;
            retries = 0;
            activation.parts.outbox().wakeAt(activation.wallMillis());
            setParkedCalls(0);
        }
    }

    private void passivateIfComplete() {
        if (destinations.stream().noneMatch(Destination::isParked)) {
            return;
        }
        if (destinations.stream().allMatch(each -> each.isParked() || each.channel.head() == null)) {
            complete(WakeTime.NEVER);
            activation.host.passivateIfIdle();
        }
        check.setWithin(checkDelay.nextNanos());
    }

    private void complete(long retryMillis) {
        long wakeMillis = retryMillis;
        int calls = 0;
        for (var destination : destinations) {
            wakeMillis = destination.isParked() ? Math.min(wakeMillis, destination.parkedUntilMillis) : wakeMillis;
            for (var each : destination.channel.unconfirmed()) {
                var call =
                        each.entry.message().isCall() ? activation.parts.calls().get(each.entry.id()) : null;
                if (call != null && call.reply().isPending()) {
                    wakeMillis = Math.min(wakeMillis, call.deadlineMillis());
                    calls++;
                }
            }
        }
        isComplete = true;
        activation.parts.outbox().wakeAt(wakeMillis);
        setParkedCalls(calls);
        if (destinations.stream().anyMatch(each -> each.channel.head() == null)) {
            sweeper.closeNow(); // or those receivers would keep their marks for as long as the sender waits
        }
    }

    private void setParkedCalls(int calls) {
        if (activation.parts.hasCalls()) {
            activation.parts.calls().setParked(calls);
        }
    }
}
