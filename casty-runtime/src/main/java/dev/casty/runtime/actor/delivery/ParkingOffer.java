package dev.casty.runtime.actor.delivery;

import org.jspecify.annotations.Nullable;

/**
 * A sender's offer to wait for a permit in storage. Only an attempt with an offer may be answered with a ticket.
 *
 * @param senderBytes the stored size of the sender, which stays in memory unless the offer is taken
 */
public record ParkingOffer(long senderBytes, QueueTicket ticket) {
    /** Returns null if the string is not the {@link #text} of an offer. */
    public static @Nullable ParkingOffer parse(String text) {
        var parts = text.split(":", -1);
        var ticket = parts.length > 1 && parts[0].matches("[0-9]{1,12}") ? QueueTicket.parse(parts[1]) : null;
        return ticket == null ? null : new ParkingOffer(Long.parseLong(parts[0]), ticket);
    }

    public String text() {
        return senderBytes + ":" + ticket.text();
    }
}
