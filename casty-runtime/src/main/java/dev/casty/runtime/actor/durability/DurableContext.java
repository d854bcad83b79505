package dev.casty.runtime.actor.durability;

import dev.casty.ActorRef;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaRun;
import dev.casty.stream.EventPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The methods of an actor's context that need a journal. The cell has checked the thread, and that the actor is durable. */
public interface DurableContext {
    void erase();

    void deleteState();

    /** Returns 0 if the actor's owner is not chosen by consensus. */
    long fencingToken();

    /** Returns the ref for {@code deliverTo} or one of its variants. */
    ActorRef deliveringRef(ActorRef receiver, DeliveryTerms.Kind kind);

    void call(ActorRef receiver, Object message, @Nullable Duration timeout);

    /** Returns the number of calls whose result has not been handled. */
    int openCalls();

    boolean owesReply(StoredReplyTo request);

    void answerRequest(StoredReplyTo request, @Nullable Object reply, @Nullable Throwable failure);

    void remind(String name, Instant first, Duration interval, Object message);

    void remind(String name, Duration delay, Duration interval, Object message);

    boolean cancelReminder(String name);

    boolean hasReminder(String name);

    Optional<Instant> reminderTime();

    long skipMissedTicks();

    void emit(Object event);

    EventPosition eventPosition();

    <R extends @Nullable Object> SagaRun<R> sagaRun(
            SagaActor<R> saga, GeneratedContext<?> context, SagaRun.Refusals refusals);
}
