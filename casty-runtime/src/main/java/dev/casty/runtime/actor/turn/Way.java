package dev.casty.runtime.actor.turn;

/** How a message has reached its actor, which determines who learns of a failure, and who repeats the message. */
public enum Way {
    /** A plain message, a timer or the notice of a watch. */
    SEND,
    ASK,
    /** A {@code once} request, which its caller may repeat. */
    ONCE,
    /** A call to a durable actor. */
    CALL,
    /** A delivery, an event, a reply, a result or a reminder. */
    EFFECT;

    /** Whether the handler may run again for the same message. */
    public boolean isRetried() {
        return this != SEND && this != ASK;
    }

    /** Whether the sender waits for the handler's answer. */
    public boolean isAnswered() {
        return this != SEND && this != EFFECT;
    }
}
