package dev.casty.runtime.actor.event;

import dev.casty.SystemEvent;
import dev.casty.runtime.actor.telemetry.NotificationQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** An event subscriber with its own bounded queue, so that a slow subscriber loses events but delays nothing else. */
final class Subscription<E extends SystemEvent> {
    private final Class<E> type;
    private final Consumer<? super E> subscriber;
    private final NotificationQueue queue;
    private volatile boolean cancelled;

    Subscription(Class<E> type, Consumer<? super E> subscriber, Executor executor) {
        this.type = type;
        this.subscriber = subscriber;
        queue = new NotificationQueue(
                executor,
                dropped -> LoggerFactory.getLogger(Subscription.class)
                        .warn(
                                "A subscriber of {} is too slow and lost {} events."
                                        + " Move its slow work to another thread",
                                type.getSimpleName(),
                                dropped));
    }

    void offer(SystemEvent event) {
        if (!cancelled && type.isInstance(event)) {
            queue.add(() -> deliver(type.cast(event)));
        }
    }

    private void deliver(E event) {
        try {
            if (!cancelled) {
                subscriber.accept(event);
            }
        } catch (Throwable e) {
            // Catch errors too, or the queue would stop and the subscriber would get no further events.
            LoggerFactory.getLogger(Subscription.class)
                    .warn(
                            "A subscriber of {} threw an exception; it stays subscribed." + " Fix the subscriber",
                            type.getSimpleName(),
                            e);
        }
    }

    void cancel() {
        cancelled = true;
    }
}
