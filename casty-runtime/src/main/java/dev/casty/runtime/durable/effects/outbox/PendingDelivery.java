package dev.casty.runtime.durable.effects.outbox;

import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.durable.parts.OutboxEntry;
import org.jspecify.annotations.Nullable;

/** An unconfirmed outbox entry, with its in-memory sending state. Confined to the sender's thread. */
final class PendingDelivery {
    private static final int BYTES_PER_PLACE = 16 << 10;

    final OutboxEntry entry;

    /** Whether the change that added the entry is durable. Written by the thread that learns of it. */
    volatile boolean isCommitted;

    /** Whether the receiver has handled it. Confirmations may arrive out of order. */
    boolean isHandled;

    /** Whether its handler has a {@code @Limit}. Known from the first attempt on. */
    boolean isLimited;

    /** The message or an {@code ObservedMessage} with it; null until it is decoded. */
    @Nullable
    Object content;

    @Nullable
    DeliveryAttempt lastAttempt;

    /** A non-durable receiver's reply, until the sender has handled it. */
    @Nullable
    Object reply;

    /** The description of the failure after which the delivery is not attempted again. */
    @Nullable
    String finalFailure;

    /** Whether an attempt whose outcome is unknown, such as one of an earlier activation, may yet be handled. */
    boolean hasLostAttempt;

    /** The final failure, until the receiver has confirmed that it will reject a lost attempt. */
    @Nullable
    String givingUpFor;

    long givingUpSinceNanos;

    /** The number of attempts up to the final failure. */
    int attempts;

    PendingDelivery(OutboxEntry entry) {
        this.entry = entry;
    }

    /** Returns how many places the delivery takes in a channel's window, which thus limits bytes as well. */
    int places() {
        return 1 + entry.size() / BYTES_PER_PLACE;
    }

    void withdrawAttempt() {
        if (lastAttempt != null) {
            lastAttempt.withdraw();
        }
    }

    /** Returns the stored kind. A delivery that was stored without terms may be an event nonetheless. */
    DeliveryTerms.Kind storedKind() {
        var terms = entry.message().terms();
        return terms == null ? DeliveryTerms.Kind.ORDINARY : terms.kind();
    }
}
