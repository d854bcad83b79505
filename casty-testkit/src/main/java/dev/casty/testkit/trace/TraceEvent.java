package dev.casty.testkit.trace;

/** An entry in the trace of a simulation. */
sealed interface TraceEvent {
    /** Returns the virtual time of the event. */
    long nanos();

    record Sent(long nanos, TracedMessage traced) implements TraceEvent {}

    /** Its handler started in the given actor. A retried delivery may reach another node each time. */
    record Started(long nanos, TracedMessage traced, String receiver) implements TraceEvent {}

    /** An ask completed with a reply or a failure. */
    record Answered(long nanos, TracedMessage traced, String outcome) implements TraceEvent {}

    /** Any other event, as free text. */
    record Note(long nanos, String text) implements TraceEvent {}
}
