package dev.casty.runtime.durable.inspection;

import dev.casty.codec.CodecException;
import dev.casty.inspect.PendingWork;
import dev.casty.inspect.PendingWork.Delivery;
import dev.casty.inspect.PendingWork.Reminder;
import java.util.List;
import java.util.function.Function;

/** Builds an actor's {@link PendingWork} (reminders, deliveries and dead letters) from its stored state. */
final class PendingWorkReader {
    /** The limit applies to each kind of work separately. */
    private static final int MAX_SHOWN = 100;

    private PendingWorkReader() {}

    static PendingWork of(StoredParts parts) {
        try {
            var reminders = parts.reminders();
            var deliveries = parts.deliveries();
            var deadLetters = parts.deadLetters();
            return new PendingWork(
                    first(reminders, PendingWorkReader::reminder),
                    first(deliveries, PendingWorkReader::delivery),
                    first(deadLetters, PendingWorkReader::delivery),
                    omitted(reminders) + omitted(deliveries) + omitted(deadLetters));
        } catch (CodecException e) {
            return PendingWork.NONE; // the history's steps report the error
        }
    }

    private static <S, T> List<T> first(List<S> all, Function<S, T> describe) {
        return all.stream().limit(MAX_SHOWN).map(describe).toList();
    }

    private static long omitted(List<?> all) {
        return Math.max(0, all.size() - MAX_SHOWN);
    }

    private static Reminder reminder(StoredParts.PendingReminder each) {
        return new Reminder(each.message().id(), each.message().simpleName(), each.due(), each.interval());
    }

    private static Delivery delivery(StoredParts.Delivery each) {
        return new Delivery(each.message().id(), each.receiver(), each.message().simpleName(), each.reason());
    }
}
