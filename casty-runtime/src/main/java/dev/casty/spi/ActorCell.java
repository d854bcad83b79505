package dev.casty.spi;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Behavior;
import dev.casty.Cancellable;
import dev.casty.ReplyTo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The runtime's side of one actor, behind its context. Only the runtime implements it. The methods do the same as those
 * of {@link dev.casty.ActorContext} with the same names, without types.
 */
public interface ActorCell {
    ActorSystem system();

    /** The place where the actor's own messages go. Its ref is made of it. */
    Target target();

    <C extends ActorRef> C actor(String name, ActorSpec<C> spec);

    <C extends ActorRef> C actor(ActorSpec<C> spec);

    List<ActorRef> children();

    void stopSelf();

    void stopChild(ActorRef child);

    void deleteState();

    long fencingToken();

    Cancellable schedule(Duration delay, Object message);

    Cancellable tick(Duration interval, Object message);

    /** Sets a reminder; an interval of zero is for one that comes once. */
    void remind(String name, Instant first, Duration interval, Object message);

    /** Sets a reminder, the first time after a delay. */
    void remind(String name, Duration delay, Duration interval, Object message);

    boolean cancelReminder(String name);

    boolean hasReminder(String name);

    Optional<Instant> reminderTime();

    long skipMissedTicks();

    <C extends ActorRef> C deliverTo(C receiver);

    Optional<String> deliveryId();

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

    /** The asker of the current message. */
    <R extends @Nullable Object> ReplyTo<R> replyTo();

    /** Replies to the current message when this stage is done. A null stage is a failure of the handler. */
    Outcome replyWhenDone(@Nullable CompletionStage<?> stage);
}
