package dev.casty.runtime.durable.inspection;

import dev.casty.codec.CodecException;
import dev.casty.inspect.PendingWork;
import dev.casty.inspect.PendingWork.Delivery;
import dev.casty.inspect.PendingWork.Reminder;
import dev.casty.runtime.durable.format.StoredNames;
import dev.casty.spi.ActorType;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds an actor's {@link PendingWork} (reminders, deliveries and dead letters) from its stored state. */
final class PendingWorkReader {
    /** The limit applies to each kind of work separately. */
    private static final int MAX_SHOWN = 100;

    private PendingWorkReader() {}

    /** {@code classes} finds the class of a delivery's receiver by its stable name. */
    static PendingWork of(
            StoredParts parts, @Nullable ActorType<?, ?> type, Function<String, @Nullable ActorType<?, ?>> classes) {
        try {
            var reminders = parts.reminders();
            var deliveries = parts.deliveries();
            var deadLetters = parts.deadLetters();
            return new PendingWork(
                    first(reminders, each -> reminder(each, type)),
                    first(deliveries, each -> delivery(each, classes)),
                    first(deadLetters, each -> delivery(each, classes)),
                    omitted(reminders) + omitted(deliveries) + omitted(deadLetters));
        } catch (CodecException _) {
            return PendingWork.NONE; // the history's steps report the error
        }
    }

    private static <S, T> List<T> first(List<S> all, Function<S, T> describe) {
        return all.stream().limit(MAX_SHOWN).map(describe).toList();
    }

    private static long omitted(List<?> all) {
        return Math.max(0, all.size() - MAX_SHOWN);
    }

    private static Reminder reminder(StoredParts.PendingReminder each, @Nullable ActorType<?, ?> type) {
        var message = StoredNames.ofMessage(each.message().type(), type);
        return new Reminder(each.message().id(), message, each.due(), each.interval());
    }

    private static Delivery delivery(StoredParts.Delivery each, Function<String, @Nullable ActorType<?, ?>> classes) {
        var message = StoredNames.ofMessage(each.message().type(), classes.apply(each.receiverType()));
        return new Delivery(each.message().id(), each.receiver(), message, each.reason());
    }
}
