package dev.casty;

import dev.casty.spi.GeneratedUnion;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The actor's own view of its system: its ref, children, timers and behaviours. Handlers and hooks take the generated
 * subtype, such as {@code CartContext}. That adds the methods that depend on the actor's own messages: {@code
 * schedule}, {@code tick}, {@code watch}, {@code receiveTimeout}, {@code become} and {@code replace}.
 *
 * <p>Use it only on the actor's own thread, while one of its handlers or hooks runs. On other threads every method
 * except {@link #self}, {@link #system} and {@link #clock} throws {@link IllegalStateException}.
 *
 * @param <R> the generated ref class of the actor
 */
public interface ActorContext<R extends ActorRef> {
    /** The ref of this actor. Any thread may call this. */
    R self();

    /** The system that runs this actor. Any thread may call this. */
    ActorSystem system();

    /** The time of day, as {@link ActorSystem#clock()}. Any thread may call this. */
    default InstantSource clock() {
        return system().clock();
    }

    /**
     * Gets the child of this name, or makes a new one. Returns at once; the child starts on its own. This actor
     * supervises the child, and the child stops with it.
     *
     * @param name not empty, without {@code /}, not starting with {@code $}
     * @throws IllegalArgumentException if a child of another class has the name
     */
    <C extends ActorRef> C actor(String name, ActorSpec<C> spec);

    /** Makes a new child, under a name that the runtime chooses. */
    <C extends ActorRef> C actor(ActorSpec<C> spec);

    /** The children that have not stopped yet, in the order in which they were spawned. */
    List<ActorRef> children();

    /** Stops this actor when the current handler has ended. The messages in its mailbox become dead letters. */
    void stop();

    /**
     * Stops a child when its current handler has ended.
     *
     * @throws IllegalArgumentException if the actor is no child of this one
     */
    void stop(ActorRef child);

    /**
     * Deletes the state of this durable actor, and stops the actor as {@link #stop()} does, when the current handler or
     * hook has ended normally. If the handler fails, nothing is deleted.
     *
     * <p>The fields, behaviors and reminders are removed, and stashed messages become dead letters. Pending deliveries,
     * including those of this handler, are still completed, and a delivery that this actor has processed never reaches a
     * later actor of the same name. For that purpose a small tombstone may stay in the journal for a while.
     *
     * <p>The handler's replies and messages wait until the deletion is durable. If it can't be written, the asker gets an
     * exception, and the state is still there. Later changes, including those of {@code @OnStop}, are not written. The
     * next actor of this name starts with the values from its constructor. Children keep their own states.
     *
     * <p>An actor that was spawned with {@code durable(false)} has nothing to delete, and only stops.
     *
     * @throws IllegalStateException if the actor's class is not {@code @Durable}
     */
    void deleteState();

    /**
     * A number that protects other systems, such as a database, from a former owner of this actor. It is larger than
     * the number of any node that owned the actor before, and never shrinks while this node owns it.
     *
     * <p>Send it along with each write to the other system, and let that refuse a smaller number than it has seen. A
     * node that stood still, and does not know yet that another one has taken over, can then change nothing.
     *
     * @return at least 1
     * @throws IllegalStateException if the actor has no replicas with {@code QUORUM} or {@code ALL}, so that no owner
     *     is agreed on, or if another node owns it now
     */
    long fencingToken();

    /** Ends a {@code watch}: no message will tell of the end of {@code ref}. */
    void unwatch(ActorRef ref);

    /**
     * Puts the current message aside, with its asker if it has one. {@link #unstash} or {@link #unstashAll} brings it
     * back to be handled again. The return value of the current handler is ignored.
     *
     * <p>In a durable actor, a stashed delivery, reply or reminder survives a restart, after which its handler is called
     * again before any message from the mailbox.
     *
     * @throws IllegalStateException if the stash is full, or no message is being handled
     */
    void stash();

    /**
     * Brings back the message that was stashed first, before all waiting messages. If the actor stashes it again, it
     * keeps its place and is the first one the next time, too. Several calls bring back several messages, in the order
     * of the calls.
     *
     * <p>Use this if the actor can handle one stashed message and must then stash the others again. {@link #unstashAll}
     * would hand it all of them each time.
     */
    void unstash();

    /**
     * Brings back all stashed messages, in their order, before all waiting messages. The actor handles each of them
     * anew, and may stash it again.
     */
    void unstashAll();

    /**
     * Returns a ref through which a durable actor sends messages reliably:
     *
     * <pre>{@code
     * ctx.deliverTo(stock).send(new Stock.Reserve(article, ctx.self()));
     * }</pre>
     *
     * <p>The message is committed with the handler's state change, and is never sent if the handler fails. It is then
     * retried until the receiver has handled it, across restarts, failover and {@link #deleteState()}. A durable receiver
     * processes it exactly once, and any other receiver at least once. Deliveries to one receiver are handled in order,
     * so one that fails holds up those behind it.
     *
     * <p>A failed attempt is retried with exponential backoff. By default a durable receiver gets three attempts, after
     * which the message stays in the sender's state as a dead letter and {@link SystemEvent.DeadLetter} reports it. A
     * non-durable receiver is retried until it succeeds. {@link dev.casty.annotation.Retry} changes both.
     *
     * <p>If a non-durable receiver returns a message that this actor accepts, directly or as a {@code CompletionStage},
     * this actor handles it exactly once, before its mailbox. That is the way to call an external system; see {@link
     * #deliveryId()}. The return value of a durable receiver is discarded.
     *
     * <p>An actor takes no messages while it has more than 10,000 pending deliveries. If none of them completes for a
     * second, it processes the messages that are then in its mailbox, so that actors that deliver to each other can't
     * deadlock.
     *
     * @return a ref for the handlers and hooks of this actor; it supports only {@code send}
     * @throws IllegalStateException if the actor is not durable
     */
    default <C extends ActorRef> C deliverTo(C receiver) {
        throw new UnsupportedOperationException(
                "this context delivers nothing: " + getClass().getName());
    }

    /** As {@link #deliverTo}, for a generated union. Each member is a receiver of its own. */
    default <U extends GeneratedUnion> U deliverToUnion(U union) {
        return GeneratedUnion.mapMembers(Objects.requireNonNull(union, "union"), this::deliverTo);
    }

    /** As {@link #deliverTo}, for an untyped union. Each member is a receiver of its own. */
    default UnionRef deliverToUnion(UnionRef union) {
        return UnionRef.of(Objects.requireNonNull(union, "union").members().stream()
                .map(this::deliverTo)
                .toList());
    }

    /**
     * Returns the id of the current message, if its sender delivers it with {@link #deliverTo}. It is the same each time that
     * the message comes, and no other message has it: an idempotency key for a payment, say.
     */
    default Optional<String> deliveryId() {
        return Optional.empty();
    }

    /**
     * Cancels the reminder that a durable actor has set under this name with {@code remind} or {@code remindEvery}. That is
     * part of what the handler changes: if the handler fails, the reminder is still there.
     *
     * @return whether there was one
     * @throws IllegalStateException if the actor is not durable
     */
    default boolean cancelReminder(String name) {
        throw new UnsupportedOperationException(
                "this context knows no reminders: " + getClass().getName());
    }

    /**
     * Returns whether a reminder of this name is set. A reminder that fires once is no longer set while its own handler
     * runs.
     *
     * @throws IllegalStateException if the actor is not durable
     */
    default boolean hasReminder(String name) {
        return false;
    }

    /** Returns the time for which the current message was scheduled, if it comes from a reminder. */
    default Optional<Instant> reminderTime() {
        return Optional.empty();
    }

    /**
     * Collapses the missed ticks of a repeating reminder into the current one. Call it in the reminder's handler; the
     * next tick is then the first one in the future. By default, every missed tick is delivered.
     *
     * @return the number of ticks that are skipped; 0 if the current message does not come from a repeating reminder
     */
    default long skipMissedTicks() {
        return 0;
    }

    /** Ends the time-out that {@code receiveTimeout} has set. */
    void cancelReceiveTimeout();

    /**
     * Continues on this actor when something asynchronous is done. The actor calls {@code done} or {@code failed}, with
     * its ref and the result, like a handler and on its own thread. An exception in them is a failure of the actor.
     *
     * <p>If the actor has restarted meanwhile, they run all the same, after the messages that came before. What they
     * captured belongs to the old instance: send a message to the ref instead of changing a field. In a durable actor
     * the fields of the old instance hold the present state by then. If the call changes one of them, its replies and
     * messages are refused, because the change would be lost, and a {@link SystemEvent.HookFailed} says so.
     */
    <T extends @Nullable Object> void pipeToSelf(
            CompletionStage<T> stage, BiConsumer<R, T> done, BiConsumer<R, Throwable> failed);

    /**
     * Answers the current message, in a {@code void} handler. If the message was sent and not asked, the reply is
     * dropped.
     *
     * @throws IllegalStateException if the message has been answered, or no message is being handled
     * @throws IllegalArgumentException if the reply is not of the message's reply type
     */
    void reply(@Nullable Object reply);

    /**
     * Refuses the current message, in a {@code void} handler: its ask fails with an {@link ActorFailedException} that has
     * this cause, whatever its reply type is. The actor itself does not fail. If the message was sent and not asked,
     * nothing happens. A refused delivery, reply or reminder is not retried, and is reported as a dead letter.
     *
     * @throws IllegalStateException if the message has been answered, or no message is being handled
     */
    default void refuse(Throwable cause) {
        throw new UnsupportedOperationException(
                "this context refuses nothing: " + getClass().getName());
    }

    /** Returns to the behaviour below the current one. In the base behaviour nothing happens. */
    void unbecome();
}
