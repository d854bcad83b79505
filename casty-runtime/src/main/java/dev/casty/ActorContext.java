package dev.casty;

import dev.casty.spi.GeneratedRef;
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
 * An actor's interface to the runtime. Handlers and hooks declare a parameter of the generated subtype, such as
 * {@code CartContext}. The subtype adds the methods that depend on the actor's own messages and behaviors:
 * {@code schedule}, {@code tick}, {@code watch}, {@code watchRecipient}, {@code receiveTimeout}, {@code become} and
 * {@code replace}, and for a durable actor {@code remind} and {@code remindEvery}.
 *
 * <p>A context may be used only on the actor's own thread, while one of its handlers or hooks is running. On any other
 * thread, every method except {@link #self}, {@link #system} and {@link #clock} throws {@link IllegalStateException}.
 *
 * @param <R> the actor's generated ref class
 * @since 0.1.0
 */
public interface ActorContext<R extends ActorRef> {
    /** Returns this actor's own ref. Safe to call from any thread. */
    R self();

    /** Returns the system that runs this actor. Safe to call from any thread. */
    ActorSystem system();

    /** Returns the {@linkplain ActorSystem#clock() system's clock}. Safe to call from any thread. */
    default InstantSource clock() {
        return system().clock();
    }

    /**
     * Returns the child with this name, spawning it from {@code spec} if it doesn't exist. Does not block; the child
     * starts asynchronously. A durable actor's child starts only when the handler's messages are sent. A child
     * is supervised by this actor, and stops when this actor stops or restarts.
     *
     * @param name 1 to 255 characters; must not contain {@code /} or start with {@code $}
     * @throws IllegalArgumentException if the name is invalid or belongs to a child of another class, if a
     *     {@code @Provided} dependency is missing, if the spec has a scope or a passivation timeout, or if the child is
     *     durable and one of its ancestors has no name
     * @throws IllegalStateException if the child is durable and the system has no journal for it
     */
    <C extends ActorRef> C actor(String name, ActorSpec<C> spec);

    /**
     * Spawns a new child with a generated name. Otherwise like {@link #actor(String, ActorSpec)}, except that the child
     * can't be durable.
     */
    <C extends ActorRef> C actor(ActorSpec<C> spec);

    /** Returns the children that have not stopped yet, in the order in which they were spawned. */
    List<ActorRef> children();

    /**
     * Stops this actor after the current handler returns. The messages in its mailbox become dead letters, unless it is a
     * keyed actor, which starts again to handle them. Unstashed messages are treated like those in the mailbox.
     */
    void stop();

    /**
     * Stops a child after its current handler returns. Does not wait for the child to stop.
     *
     * @throws IllegalArgumentException if the ref is not a child of this actor
     */
    void stop(ActorRef child);

    /**
     * Deletes the state of this durable actor and {@linkplain #stop() stops} it, once the current handler or hook has
     * returned normally. If the handler fails, nothing is deleted.
     *
     * <p>The fields, behaviors and reminders are removed, and messages that are still stashed become dead letters. The
     * next incarnation of a keyed actor handles the {@linkplain #unstashAll unstashed} ones, and then the mailbox. Pending
     * deliveries, including those of this handler, are still completed, and a delivery that this actor has processed never
     * reaches a later actor of the same name. A small tombstone may stay in the journal for a while.
     *
     * <p>The handler's replies and messages are held until the deletion is durable. If the deletion can't be written,
     * the ask fails and the state remains. Later changes, including those of {@code @OnStop}, are not written. The next
     * actor with this name starts with the values from its constructor. Durable children keep their own state.
     *
     * <p>An actor that was spawned with {@code durable(false)} has nothing to delete, and only stops.
     *
     * @throws IllegalStateException if the actor's class is not {@code @Durable}
     */
    void deleteState();

    /**
     * Rewrites this durable actor's storage to its current fields when the running handler returns, so clear the fields
     * that must go first. It can be combined with {@link #deleteState}.
     *
     * <ul>
     *   <li>Earlier entries, the events kept for readers and outdated SQL rows are removed. Stored fields that the
     *       class lacks are kept, unless they are {@code @Sensitive} or {@code @Dropped}.
     *   <li>Stored replies are removed. A repeated {@code once} request fails with a {@link NoReplyException}, and
     *       doesn't run.
     *   <li>Logged events lose their {@code @Sensitive} components, which projections then see as null, zero or empty.
     *   <li>A dead letter loses those components too. If it has none, it is kept whole until it is resent or dropped.
     *   <li>Pending deliveries, calls, stashed messages and reminders are still carried out, and removed within seconds
     *       afterward.
     * </ul>
     *
     * <p>On PostgreSQL, the rows are rewritten before the handler's reply is sent. The files of a file journal lose the
     * old values at the next {@linkplain dev.casty.inspect.Operations#scrub scrub}. The handler fails if a logged event
     * can't be created without its sensitive components.
     *
     * @throws IllegalStateException if the actor is not durable
     */
    void erase();

    /**
     * Returns a fencing token, with which an external system such as a database can reject writes from a previous owner
     * of this actor. The token is greater than that of any node that owned the actor before, and never decreases while
     * this node owns it.
     *
     * <p>Send the token with each write, and have the external system reject any token lower than the highest it has
     * seen.
     *
     * @return the token, which is at least 1
     * @throws IllegalStateException if another node now owns the actor, or if the cluster does not agree on a single
     *     owner for it. It does so for replicas with {@code QUORUM} or {@code ALL}, for singletons, and for durable
     *     clustered actors in a shared journal
     */
    long fencingToken();

    /** Stops watching an actor. A notification that is already in the mailbox or the stash is not handled. */
    void unwatch(ActorRef ref);

    /**
     * Stops watching the actor behind a recipient. A watch belongs to the actor, so this also ends one that was started
     * with its ref, or with another of its recipients.
     *
     * @throws IllegalArgumentException if the recipient is not an actor, such as a {@link ReplyTo} or a lambda
     */
    default void unwatchRecipient(Recipient<?> recipient) {
        unwatch(GeneratedRef.watchedBehind(recipient));
    }

    /**
     * Sets the current message aside until {@link #unstash} or {@link #unstashAll} is called. If the message is an ask,
     * its caller keeps waiting. The return value of the current handler is ignored.
     *
     * <p>In a durable actor, a stashed delivery, reply or reminder survives a restart, after which its handler is
     * called again before any message from the mailbox.
     *
     * @throws IllegalStateException if the stash is {@linkplain ActorSpec#stashCapacity(int) full}, if the message is
     *     already stashed, or if no message is being handled
     */
    void stash();

    /**
     * Unstashes the oldest stashed message, which is then handled before any message in the mailbox. If the actor
     * stashes it again, it keeps its place at the front of the stash. Repeated calls unstash further messages, in
     * order. Does nothing if the stash is empty.
     */
    void unstash();

    /**
     * Unstashes all stashed messages, which are then handled in their original order, before any message in the
     * mailbox. The actor may stash them again.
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
     * retried until the receiver has handled it, across restarts, failover and {@link #deleteState()}. A durable
     * receiver processes it exactly once, and any other receiver at least once. Deliveries to one receiver are handled
     * in order, so a delivery that keeps failing delays the later ones.
     *
     * <p>A failed attempt is retried with exponential backoff until it succeeds. {@link dev.casty.annotation.Retry}
     * can limit the attempts, after which the message stays in the sender's state as a
     * {@linkplain SystemEvent.DeadLetter dead letter}.
     *
     * <p>If a non-durable receiver returns a message that this actor accepts, directly or as a {@code CompletionStage},
     * this actor handles it exactly once, ahead of its mailbox. Use this to call an external system; see
     * {@link #deliveryId()}. The return value of a durable receiver is discarded.
     *
     * <p>An actor takes no messages while it has more than 10,000 pending deliveries, or more than 16 MiB of them. If
     * none of them completes for a second, it processes the messages that are then in its mailbox, so that actors that
     * deliver to each other can't deadlock. {@code send} throws a {@link MailboxFullException} once the backlog behind
     * a failing delivery takes a sixteenth of the heap.
     *
     * @return a ref for use in this actor's handlers and hooks; it supports only {@code send}
     * @throws IllegalStateException if the actor is not durable
     */
    <C extends ActorRef> C deliverTo(C receiver);

    /**
     * Like {@link #deliverTo}, for a message that undoes an earlier step and therefore must never be given up:
     *
     * <pre>{@code
     * ctx.compensate(hotel).send(new Hotel.Cancel(id));
     * }</pre>
     *
     * <p>It is retried until it is handled or an operator drops it, whatever limits or excluded exceptions the
     * handler's {@link dev.casty.annotation.Retry} has, and also after the receiver has stashed it. It shares its
     * channel with this actor's other deliveries and calls to that receiver, so it never overtakes the step that it
     * undoes.
     *
     * @return a ref for use in this actor's handlers and hooks; it supports only {@code send}
     * @throws IllegalStateException if the actor is not durable
     */
    <C extends ActorRef> C compensate(C receiver);

    /**
     * Like {@link #deliverTo}, but never creates the receiver, so a mistyped key leaves no actor behind. If the
     * receiver has no state when the message arrives, it is not retried, and stays in this actor's state as a dead
     * letter.
     *
     * @return a ref for use in this actor's handlers and hooks; it supports only {@code send}
     * @throws IllegalStateException if this actor is not durable
     * @throws IllegalArgumentException if the receiver is not a durable keyed actor
     */
    <C extends ActorRef> C deliverToExisting(C receiver);

    /** Like {@link #deliverTo}, for a generated union. Each member is a separate receiver. */
    default <U extends GeneratedUnion> U deliverToUnion(U union) {
        return GeneratedUnion.mapMembers(Objects.requireNonNull(union, "union"), this::deliverTo);
    }

    /** Like {@link #deliverTo}, for an untyped union. Each member is a separate receiver. */
    default UnionRef deliverToUnion(UnionRef union) {
        return UnionRef.of(Objects.requireNonNull(union, "union").members().stream()
                .map(this::deliverTo)
                .toList());
    }

    /**
     * Returns the id of the current message if it was sent with {@link #deliverTo}, and an empty optional otherwise.
     * The id is unique to the message and stays the same when it is redelivered, so it can serve as an idempotency key.
     *
     * @throws IllegalStateException if no message is being handled
     */
    Optional<String> deliveryId();

    /**
     * Returns the id of the current message if it was sent with {@code once}, and an empty optional otherwise. For
     * {@code once(source, number)}, it is the source, a colon and the number, so an actor that gets both kinds of
     * request should not be sent plain ids of that form. The caller chooses the id, and it is unique only within this
     * actor, so combine it with the actor's key before you use it as an idempotency key elsewhere.
     *
     * @throws IllegalStateException if no message is being handled
     */
    Optional<String> requestId();

    /**
     * In an {@code @OnResult} method, returns the exception behind a {@link Result.Refused}, with its fields and
     * causes. It is empty for any other result or message, if the exception is not serializable, and if the stored
     * reply has only the reason.
     *
     * @throws IllegalStateException if no message is being handled
     */
    Optional<Throwable> refusal();

    /**
     * Returns the number of this actor's calls whose results it has yet to handle, not counting the result that it is
     * handling now. It is zero in the {@code @OnResult} method for the last of many calls.
     */
    int openCalls();

    /**
     * Cancels the reminder that was set under this name with {@code remind} or {@code remindEvery}. The cancellation is
     * committed with the handler's other changes, so the reminder remains if the handler fails.
     *
     * @return whether such a reminder was set
     * @throws IllegalStateException if the actor is not durable
     */
    boolean cancelReminder(String name);

    /**
     * Returns whether a reminder with this name is set. A one-shot reminder is no longer set while its own handler
     * runs.
     *
     * @throws IllegalStateException if the actor is not durable
     */
    boolean hasReminder(String name);

    /**
     * Returns the scheduled time of the current message if it comes from a reminder, and an empty optional otherwise.
     *
     * @throws IllegalStateException if no message is being handled
     */
    Optional<Instant> reminderTime();

    /**
     * Collapses the missed ticks of a repeating reminder into the current one. Call it in the reminder's handler; the
     * next tick is then the first one in the future. By default, every missed tick is delivered.
     *
     * @return the number of skipped ticks; 0 if the current message does not come from a repeating reminder
     * @throws IllegalStateException if no message is being handled
     */
    long skipMissedTicks();

    /** Cancels the timeout that was set with {@code receiveTimeout}. */
    void cancelReceiveTimeout();

    /**
     * Runs a callback on this actor when {@code stage} completes. The actor handles other messages in the meantime. It
     * then calls {@code done} with its own ref and the result, or {@code failed} with its own ref and the exception.
     * The callback runs on the actor's thread like a handler, and the actor fails if it throws. Rolling a durable
     * handler back also cancels its callbacks, except that those of an ask which has already been sent may still run.
     *
     * <p>A shutdown doesn't wait for the stage. It drops the callback, and logs that.
     *
     * <p>If the actor has restarted in the meantime, the callback still runs, after the messages that arrived earlier.
     * It then refers to the old instance, so have it send a message to the ref rather than modify a field. In a durable
     * actor, such a callback sees the current state in the old instance's fields. If it modifies one of them, the
     * change would be lost, so its replies and messages are rejected and a {@link SystemEvent.HookFailed} is published.
     * Don't capture a collection from a field either, because a rollback replaces it.
     */
    <T extends @Nullable Object> void pipeToSelf(
            CompletionStage<T> stage, BiConsumer<R, T> done, BiConsumer<R, Throwable> failed);

    /**
     * Replies to the current message from a {@code void} handler. If the message was sent with {@code send}, the reply
     * is discarded.
     *
     * @throws IllegalStateException if the message has already been answered, or if no message is being handled
     * @throws IllegalArgumentException if the reply is not an instance of the message's reply type
     */
    void reply(@Nullable Object reply);

    /**
     * Rejects the current message without failing the actor. It also works in a handler that returns a value, which is
     * then ignored. The ask fails with an {@link ActorFailedException} that has this cause, whatever its reply type is.
     * A refused {@code send} or timer message is reported as a dead letter. So is a refused delivery, reply or reminder,
     * which is not retried. Events and compensations are retried.
     *
     * <p>If the cause is one of the actor's declared {@code refusals}, the ask throws it unwrapped.
     *
     * <p>A durable actor is rolled back when the handler returns, as if it had thrown a refusal, and the dead letter
     * of an effect is kept. Any other actor keeps the handler's changes.
     *
     * @throws IllegalStateException if the message has already been answered, or if no message is being handled
     */
    void refuse(Throwable cause);

    /** Pops the current behavior off the stack and returns to the previous one. Does nothing in the base behavior. */
    void unbecome();
}
