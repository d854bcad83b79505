package dev.casty.runtime.inspection;

import dev.casty.codec.CodecException;
import dev.casty.inspect.PendingWork;
import dev.casty.inspect.PendingWork.Delivery;
import dev.casty.inspect.PendingWork.Reminder;
import dev.casty.journal.Entry;
import dev.casty.runtime.inspection.StoredDeliveries.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Builds an actor's {@link PendingWork} (reminders, deliveries and dead letters) from its journal entries. */
final class PendingWorkReader {
    /** The limit applies to each kind of work separately. */
    private static final int MAX_SHOWN = 100;

    private PendingWorkReader() {}

    /**
     * Returns the work that is pending after the last entry.
     *
     * @param state the state reconstructed from the same entries
     */
    static PendingWork of(List<Entry> entries, StoredState state) {
        var reminders = new StoredReminders();
        List<Message> pendingDeliveries = List.of();
        List<Message> deadLetters = List.of();
        try {
            entries.forEach(each -> reminders.add(each.payload()));
            var written = state.fields().get(StoredDeliveries.KEY);
            if (written != null) {
                var deliveries = StoredDeliveries.read(written);
                pendingDeliveries = deliveries.pending();
                deadLetters = deliveries.deadLetters();
            }
        } catch (CodecException e) {
            return PendingWork.NONE; // the history's steps report the error
        }
        var pending = reminders.pending();
        return new PendingWork(
                pending.stream()
                        .limit(MAX_SHOWN)
                        .map(PendingWorkReader::reminder)
                        .toList(),
                pendingDeliveries.stream()
                        .limit(MAX_SHOWN)
                        .map(PendingWorkReader::delivery)
                        .toList(),
                deadLetters.stream()
                        .limit(MAX_SHOWN)
                        .map(PendingWorkReader::delivery)
                        .toList(),
                omitted(pending) + omitted(pendingDeliveries) + omitted(deadLetters));
    }

    private static long omitted(List<?> all) {
        return Math.max(0, all.size() - MAX_SHOWN);
    }

    private static Reminder reminder(StoredReminders.Pending each) {
        return new Reminder(
                each.name(),
                withoutPackage(each.type()),
                Instant.ofEpochMilli(each.dueMillis()),
                each.intervalMillis() == 0 ? null : Duration.ofMillis(each.intervalMillis()));
    }

    /** Formats a class name like the message names elsewhere in the inspector. */
    private static String withoutPackage(String type) {
        return type.substring(type.lastIndexOf('.') + 1).replace('$', '.');
    }

    private static Delivery delivery(Message each) {
        return new Delivery(each.id(), each.receiver(), withoutPackage(each.type()), each.reason());
    }
}
