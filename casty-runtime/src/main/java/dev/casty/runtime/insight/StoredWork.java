package dev.casty.runtime.insight;

import dev.casty.codec.CodecException;
import dev.casty.inspect.PendingWork;
import dev.casty.inspect.PendingWork.Delivery;
import dev.casty.inspect.PendingWork.Reminder;
import dev.casty.journal.Entry;
import dev.casty.runtime.insight.StoredDeliveries.Letter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Builds an actor's {@link PendingWork} (reminders, deliveries and dead letters) from its journal entries. */
final class StoredWork {
    /** The limit applies to each kind of work separately. */
    private static final int MOST_SHOWN = 100;

    private StoredWork() {}

    /**
     * Returns the work that is pending after the last entry.
     *
     * @param state the state reconstructed from the same entries
     */
    static PendingWork of(List<Entry> entries, StoredState state) {
        var reminders = new StoredReminders();
        List<Letter> waiting = List.of();
        List<Letter> refused = List.of();
        try {
            entries.forEach(each -> reminders.add(each.payload()));
            var written = state.fields().get(StoredDeliveries.KEY);
            if (written != null) {
                var deliveries = StoredDeliveries.read(written);
                waiting = deliveries.waiting();
                refused = deliveries.refused();
            }
        } catch (CodecException e) {
            return PendingWork.NONE; // the history's steps report the error
        }
        var pending = reminders.pending();
        return new PendingWork(
                pending.stream().limit(MOST_SHOWN).map(StoredWork::reminder).toList(),
                waiting.stream().limit(MOST_SHOWN).map(StoredWork::delivery).toList(),
                refused.stream().limit(MOST_SHOWN).map(StoredWork::delivery).toList(),
                omitted(pending) + omitted(waiting) + omitted(refused));
    }

    private static long omitted(List<?> all) {
        return Math.max(0, all.size() - MOST_SHOWN);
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

    private static Delivery delivery(Letter each) {
        return new Delivery(each.id(), each.receiver(), withoutPackage(each.type()), each.reason());
    }
}
