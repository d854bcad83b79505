package dev.casty;

import java.time.InstantSource;
import java.util.List;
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
     * hook has ended normally. If that fails, nothing is deleted and the actor goes on.
     *
     * <p>The replies and messages of the handler wait until the deletion is on disk. If the deletion can't be written,
     * the asker gets an exception, and the state is still there. Later changes, also those of {@code @OnStop}, are not
     * written. The next actor of this name begins with the values of its constructor. Children have their own states,
     * which stay.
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
     * Returns a ref with which a durable actor sends messages that are not lost:
     *
     * <pre>{@code
     * ctx.deliverTo(stock).send(new Stock.Reserve(article, ctx.self()));
     * }</pre>
     *
     * <p>Such a message is a part of what the handler changes. If the handler fails, it is never sent. Otherwise it is
     * sent again until the receiver has handled it, also after a restart of the process. A durable receiver handles it
     * exactly once. Another receiver may handle it more than once: after a crash, say, or if it has failed.
     *
     * <p>Messages to one receiver are handled in their order, so one that fails holds up those behind it. After as many
     * failures as the receiver may have restarts, less one, the message is put aside: it stays in the sender's state, and
     * {@link SystemEvent.DeadLetter} tells of it.
     *
     * <p>An actor that has more than 10,000 messages to deliver takes no more mail until they are half as many. If none
     * of them is handled for a second, its receivers may be waiting for the actor itself. Then it handles what is in its
     * mailbox, and has room for 1,000 more; the next time it waits twice as long, up to 17 minutes. With
     * {@link #deleteState()} an actor also gives up what it has yet to deliver.
     *
     * <p>What the handler of a receiver that is not durable returns, at once or with a {@code CompletionStage}, comes back as
     * a message, before other mail, if this actor takes messages of that class. The delivery ends with what its handler
     * changes. So a call to the world outside is an actor that is not durable: see {@link #deliveryId()}.
     *
     * @return a ref for handlers and hooks of this actor; only {@code send} works with it
     * @throws IllegalStateException if the actor is not durable
     */
    default <C extends ActorRef> C deliverTo(C receiver) {
        throw new UnsupportedOperationException(
                "this context delivers nothing: " + getClass().getName());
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
     * nothing happens.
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
