package dev.casty.runtime.actor.ask;

/** A message that the runtime answers in place of a handler. It doesn't count against a mailbox's capacity. */
public interface RuntimeRequest {
    /** Answers for an actor that is not durable. */
    void answerWithoutState(Ask ask, String path);

    /** Whether its actor must be started for it. If not, an actor without a state stays dormant. */
    default boolean needsInstance() {
        return true;
    }

    /** Whether a query has sent it, so that no message for a handler may follow. */
    default boolean isForQuery() {
        return false;
    }

    /** Whether its actor must be activated even if the memory budget has no room. */
    default boolean isUrgent() {
        return false;
    }
}
