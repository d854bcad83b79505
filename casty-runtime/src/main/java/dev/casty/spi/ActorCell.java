package dev.casty.spi;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Behavior;
import dev.casty.Cancellable;
import dev.casty.ReplyTo;
import dev.casty.codec.Surroundings;
import dev.casty.stream.EventPosition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The runtime state of one actor, to which its generated context delegates. Only the runtime and the test kit implement
 * this interface. Its methods are the untyped counterparts of those in {@link dev.casty.ActorContext} and the generated
 * context, and follow the same threading rules.
 *
 * @since 0.1.0
 */
public interface ActorCell {
    ActorSystem system();

    /** Returns the target from which the actor's own ref is created. */
    Target target();

    <C extends ActorRef> C actor(String name, ActorSpec<C> spec);

    <C extends ActorRef> C actor(ActorSpec<C> spec);

    List<ActorRef> children();

    void stopSelf();

    void stopChild(ActorRef child);

    void deleteState();

    /** Implements {@link dev.casty.ActorContext#erase}. A cell that stores nothing has nothing to do. */
    default void erase() {}

    long fencingToken();

    Cancellable schedule(Duration delay, Object message);

    Cancellable tick(Duration interval, Object message);

    /** Sets a reminder that first fires at the given time. An interval of zero makes it a one-shot reminder. */
    void remind(String name, Instant first, Duration interval, Object message);

    /** Sets a reminder that first fires after a delay. An interval of zero makes it a one-shot reminder. */
    void remind(String name, Duration delay, Duration interval, Object message);

    boolean cancelReminder(String name);

    boolean hasReminder(String name);

    Optional<Instant> reminderTime();

    long skipMissedTicks();

    <C extends ActorRef> C deliverTo(C receiver);

    /** Returns a ref whose deliveries are never given up. A cell that never retries needn't tell them apart. */
    default <C extends ActorRef> C compensate(C receiver) {
        return deliverTo(receiver);
    }

    /**
     * Returns a ref whose deliveries don't create their receiver. A cell that sends nothing needn't tell them apart.
     */
    default <C extends ActorRef> C deliverToExisting(C receiver) {
        return deliverTo(receiver);
    }

    Optional<String> deliveryId();

    /** Makes a call, whose result goes to an {@code @OnResult} method. */
    default void call(ActorRef receiver, Object message, Duration timeout) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support calls");
    }

    /** Makes a call without a deadline. */
    default void call(ActorRef receiver, Object message) {
        call(receiver, message, ChronoUnit.FOREVER.getDuration());
    }

    /** Implements {@link dev.casty.ActorContext#refusal}. */
    default Optional<Throwable> refusal() {
        return Optional.empty();
    }

    /** Implements {@link dev.casty.ActorContext#requestId}. */
    default Optional<String> requestId() {
        return Optional.empty();
    }

    void receiveTimeout(Duration timeout, Object message);

    void cancelReceiveTimeout();

    void watch(ActorRef ref, Object message);

    void unwatch(ActorRef ref);

    void stash();

    void unstash();

    void unstashAll();

    <R, T extends @Nullable Object> void pipeToSelf(
            R self, CompletionStage<T> stage, BiConsumer<R, T> done, BiConsumer<R, Throwable> failed);

    void reply(@Nullable Object reply);

    void refuse(Throwable cause);

    <B extends Behavior> void become(B behavior, Handlers<B> handlers);

    <B extends Behavior> void replace(B behavior, Handlers<B> handlers);

    void unbecome();

    /** Returns the reply handle for the current message. */
    <R extends @Nullable Object> ReplyTo<R> replyTo();

    /** Replies to the current message when the stage completes. A null stage fails the handler. */
    Outcome replyWhenDone(@Nullable CompletionStage<?> stage);

    /** Adds an event to the running handler's change. */
    default void emit(Object event) {
        throw new UnsupportedOperationException("this cell does not support events");
    }

    /**
     * Subscribes the actor to the events of another.
     *
     * @param ignored the events that are skipped, with their subclasses
     */
    default Cancellable subscribe(ActorRef emitter, EventPosition after, List<Class<?>> ignored) {
        throw new UnsupportedOperationException("this cell does not support subscriptions");
    }

    /** Returns the position of the actor's newest event. */
    default EventPosition eventPosition() {
        return EventPosition.START;
    }

    /** Implements {@link dev.casty.ActorContext#openCalls}. */
    default int openCalls() {
        return 0;
    }

    /** Returns the trace context of the current message, in the form in which it is sent to other nodes. */
    default Map<String, String> traceHeaders() {
        return Map.of();
    }

    /** Returns what the codecs of this actor need to serialize refs. */
    default Surroundings surroundings() {
        return Surroundings.NONE;
    }

    /** Implements {@link SagaRun#of}. */
    default <R extends @Nullable Object> SagaRun<R> sagaRun(
            SagaActor<R> saga, GeneratedContext<?> context, SagaRun.Refusals refusals) {
        throw new UnsupportedOperationException("a saga needs an actor system, because it sends messages to itself");
    }
}
