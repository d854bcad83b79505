package dev.casty.testkit.story;

/** An entry in the trace of a simulation. */
sealed interface Happening {
    /** Returns the virtual time of the event. */
    long nanos();

    record Sent(long nanos, Exchange exchange) implements Happening {}

    /** Its handler started in the given actor. A retried delivery may reach another node each time. */
    record Begun(long nanos, Exchange exchange, String receiver) implements Happening {}

    /** An ask completed with a reply or a failure. */
    record Answered(long nanos, Exchange exchange, String outcome) implements Happening {}

    /** Any other event, as free text. */
    record Noted(long nanos, String text) implements Happening {}
}
