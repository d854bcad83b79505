package dev.casty.inspect;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reminders, deliveries and dead letters of a durable actor. They are read from the journal, so they are available
 * even if the actor is not in memory. Each list is limited to its first 100 items.
 *
 * @param reminders the pending reminders, earliest first
 * @param deliveries the pending outgoing deliveries, in order for each receiver
 * @param refused the dead letters: deliveries that their receivers could not handle. {@link Operations#repair} can
 *     resend or drop them
 * @param omitted the total number of items that were left out of the three lists
 * @since 0.1.0
 */
public record PendingWork(List<Reminder> reminders, List<Delivery> deliveries, List<Delivery> refused, long omitted) {
    /** The value for an actor with no pending work. */
    public static final PendingWork NONE = new PendingWork(List.of(), List.of(), List.of(), 0);

    public PendingWork {
        reminders = List.copyOf(reminders);
        deliveries = List.copyOf(deliveries);
        refused = List.copyOf(refused);
    }

    /**
     * A pending reminder.
     *
     * @param name the name under which the actor set the reminder
     * @param message the class name of the reminder's message
     * @param due the wall-clock time at which the reminder fires next
     * @param interval the period of a repeating reminder, or null for a one-shot reminder
     */
    public record Reminder(
            String name,
            String message,
            Instant due,
            @Nullable Duration interval) {}

    /**
     * A message that was sent with {@code deliverTo} and has not been handled.
     *
     * @param id the id that the receiver gets from {@link dev.casty.ActorContext#deliveryId}
     * @param receiver the receiver's path
     * @param message the class name of the message
     * @param reason why the delivery was dead-lettered; empty if it is still pending
     */
    public record Delivery(String id, String receiver, String message, String reason) {}
}
