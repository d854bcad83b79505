package dev.casty.tests.workflows;

/**
 * A fault that one run meets in an account, in the booking service or in a method of its saga.
 *
 * @param target a leg, a step or a condition, or the {@linkplain Troubles#undoOf undo} of a leg or a step
 * @param millis how long a transient fault lasts from its first occurrence. A refusal lasts until an operator ends it
 */
record Trouble(String target, Kind kind, long millis) {
    /** The leg of the calls that an ordinary handler of a saga makes. */
    static final String AUDIT = "audit";

    /** The leg of the call that a saga's start makes. Its refusal would be a reason to undo the saga. */
    static final String OPENING = "opening";

    enum Kind {
        /** Throws before it takes effect. */
        FAILS,
        /** Throws after it has taken effect. */
        LOSES_RESPONSES,
        REFUSES,
        /** Loses its first response, and refuses the repetitions. */
        LOSES_RESPONSE_AND_REFUSES,
        /** Refuses an id that it has seen, as after a crash. */
        REFUSES_REPETITIONS
    }

    static String conditionOf(StepShape step) {
        return "condition of " + step.name();
    }
}
