package dev.casty.inspect;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A detailed snapshot of one actor.
 *
 * @param summary the actor's summary, as it appears in query results
 * @param answered whether the actor responded to the inspection within 500 ms. It doesn't while a handler is running or
 *     blocked, and {@code behaviors} and all later components are then empty or zero
 * @param handler the running handler, or null if there is none
 * @param stack the stack trace of that handler, innermost frame first
 * @param waitedForBy the handlers of other actors that are waiting for a reply from this actor
 * @param capacity the mailbox's capacity, or 0 if it is unbounded
 * @param failure the failure from which the actor has not yet recovered, or null if there is none
 * @param behaviors the behavior stack, from bottom to top; empty in the base behavior
 * @param stashed the number of stashed messages
 * @param timers the pending timers, earliest first
 * @param state the persisted fields of a {@code @Durable} class, with large values truncated; empty for any other class
 * @param stateNote why the state is missing or incomplete; otherwise empty
 * @since 0.1.0
 */
public record ActorReport(
        ActorSummary summary,
        boolean answered,
        @Nullable RunningHandler handler,
        List<String> stack,
        List<RunningHandler> waitedForBy,
        int capacity,
        @Nullable Failure failure,
        List<String> behaviors,
        int stashed,
        List<Timer> timers,
        List<StateField> state,
        String stateNote) {
    public ActorReport {
        stack = List.copyOf(stack);
        waitedForBy = List.copyOf(waitedForBy);
        behaviors = List.copyOf(behaviors);
        timers = List.copyOf(timers);
        state = List.copyOf(state);
    }

    /**
     * A failure of the actor.
     *
     * @param cause the exception's class and message
     * @param message the class name of the message that was being handled; empty in a hook or the constructor
     */
    public record Failure(String cause, String message) {}

    /**
     * A pending timer, or a subscription, which is listed as a timer that never fires.
     *
     * @param message the class name of the timer's message
     * @param due the time until the timer fires; zero or negative if its message is already in the mailbox
     * @param interval the period of a repeating timer, or null for a one-shot timer
     */
    public record Timer(
            String message, Duration due, @Nullable Duration interval) {}
}
