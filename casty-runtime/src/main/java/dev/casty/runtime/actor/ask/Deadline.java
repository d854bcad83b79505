package dev.casty.runtime.actor.ask;

/** The time that a request has left, which is negative after its timeout, and the time that it had at first. */
record Deadline(long nanosLeft, long timeoutNanos) {
    /** Whether half of the time has passed. No request is shed before that. */
    boolean isLate() {
        return nanosLeft <= timeoutNanos / 2;
    }
}
