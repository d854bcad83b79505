package dev.casty.runtime.durable.transaction;

/** A coordinator's request to a participant. The participant answers each step with a {@link StepResult}. */
sealed interface Step {
    /** Only takes the hold. */
    record Wait() implements Step {}

    /** Like {@link Wait}, but doesn't start a participant that has no state.  */
    record WaitForQuery() implements Step {}

    /** Runs a handler. The content is the message, or an {@code ObservedMessage} with it. */
    record Handle(Object content) implements Step {}

    /** Confirms the hold, and reports what the participant remembers of the transaction's id. */
    record Confirm() implements Step {}

    /** Like {@link Confirm}, and also hands over the entries. From then on, only the storage can tell the outcome. */
    record Prepare() implements Step {}

    /** Like {@link Prepare}, but rolls the changes back, so that only the answers are stored under the transaction's id. */
    record PrepareAnswers() implements Step {}

    /** Ends the hold. */
    record End(Outcome outcome) implements Step {}

    /** The ordinals are sent between nodes. */
    enum Outcome {
        COMMITTED,
        ABORTED,
        UNKNOWN,
        /** Only in a single process: the coordinator will complete the receipts that the participant has handed over. */
        QUEUED
    }
}
