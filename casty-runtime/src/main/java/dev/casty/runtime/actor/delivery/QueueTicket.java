package dev.casty.runtime.actor.delivery;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The place of a parked delivery in the queue of a limit. The receiver's node issues it instead of keeping the delivery
 * in memory, and the sender stores it and presents it with the next attempt. All times are wall-clock times.
 *
 * @param issuer identifies the process that counts the delivery as parked
 * @param sinceMillis when the delivery was first parked
 * @param turnMillis when the queue is expected to have room for it
 * @param wakeMillis when the sender has to repeat it, which is at its turn or earlier
 */
public record QueueTicket(long issuer, long sinceMillis, long turnMillis, long wakeMillis) {
    /** Stands for a delivery that has not been parked. */
    public static final QueueTicket NONE = new QueueTicket(0, 0, 0, 0);

    /** Returns null if the string is not the {@link #text} of a ticket. */
    public static @Nullable QueueTicket parse(String text) {
        try {
            var values = Arrays.stream(text.split("/", -1))
                    .mapToLong(Long::parseLong)
                    .toArray();
            return values.length < 4 ? null : new QueueTicket(values[0], values[1], values[2], values[3]);
        } catch (NumberFormatException malformed) {
            return null;
        }
    }

    public String text() {
        return issuer + "/" + sinceMillis + "/" + turnMillis + "/" + wakeMillis;
    }

    public boolean isIssued() {
        return !equals(NONE);
    }
}
