package dev.casty.postgres.outbox;

import dev.casty.annotation.StableName;
import dev.casty.runtime.actor.delivery.DeliveryBacklog;

/**
 * Describes the next row of a receiver, without its message.
 *
 * @param bytes the size of the payload and the signature
 */
@StableName("casty.OutboxRelay.OldestRow")
public record OldestRow(String receiver, String receiverType, int bytes) {
    /** Describes a row that has been read. */
    public static OldestRow of(OutboxRow row) {
        var message = row.message();
        return new OldestRow(
                message.receiver(),
                message.receiverType(),
                message.payload().length + message.signature().length());
    }

    /** Returns the weight that the row will have in the relay's {@link DeliveryBacklog}. */
    long weight() {
        return (long) DeliveryBacklog.OVERHEAD + bytes;
    }
}
