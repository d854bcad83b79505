package dev.casty.runtime.actor.durability;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.turn.Input;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The way in of a durable actor, in the order in which a message passes it. */
public interface DurableInput {
    /** Starts what can be done while an element waits in the mailbox. Thread-safe. */
    void enqueued(Object element);

    /** Fails the actor if another node has taken it over, for example during a pause. Its messages belong there. */
    void beforeBatch();

    /** Returns whether the actor may handle the next element. If not, a system message resumes the cell. */
    boolean admits(Object element);

    /** Commits what callbacks have changed since the last turn, so that the next turn's rollback can't take it back. */
    void beforeMessage();

    /** Returns null if the delivery has been answered without a handler, as a duplicate or as out of order. */
    @Nullable
    Input receive(DeliveredMessage delivered);

    /** Returns null if the request has been answered without a handler, as a repetition. */
    @Nullable
    Input receiveRequest(Ask request);

    /** Like {@link #receive}, for a cell without an instance. Returns whether the delivery needs one. */
    boolean needsInstance(DeliveredMessage delivered);

    /** Whether the handler of a delivered message would have nothing to do. */
    boolean isObsolete(Object message);

    /** Returns the telemetry wrapper of a stored effect in the trace that the actor continues, if there is one. */
    ObservedMessage inOwnTrace(ObservedMessage effect);

    /** Handles the current message as a turn. Returns the handler's exception, or null. */
    @Nullable
    Throwable handle(@Nullable Ask ask);

    /** Answers a {@link RuntimeRequest}. A transaction's hold returns when that has ended. */
    void answer(Ask ask);

    /**
     * Returns what runs the callbacks that the running handler registers, since the instance that they have captured may
     * be replaced by then. Null if they need no protection.
     */
    @Nullable
    Executor callbackRunner();

    void afterCallback();

    void afterMessage(boolean wasFromMailbox);

    void afterBatch();

    // ---- between two messages

    /** Blocks until the queued commits of transactions have an outcome, and undoes those that have failed. */
    void settleQueuedCommits();

    /** Runs the stored effects that are due. */
    void wake();

    /** Runs a task that uses the state, now or when this process may use it again. */
    void runWithLease(Runnable task);
}
