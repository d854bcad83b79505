package dev.casty.runtime.durable.effects.verdict;

/**
 * The facts about a piece of work, from which its {@link Verdict} follows.
 *
 * @param hasUnfinishedAttempt whether an attempt may have run whose work the answer doesn't account for, because it has
 *     failed or was cut off
 * @param reachesOutside whether an attempt can do work that no rollback reverses
 */
public record Evidence(Answer answer, boolean hasUnfinishedAttempt, boolean reachesOutside) {
    public static final Evidence HANDLED = new Evidence(Answer.HANDLED, false, false);

    /** The last word of the actor that was to do the work. */
    public enum Answer {
        HANDLED,
        /** It has refused the work or confirmed its withdrawal, and has committed no change. */
        REJECTED,
        MISSING
    }

    public static Evidence rejected(boolean hasUnfinishedAttempt, boolean reachesOutside) {
        return new Evidence(Answer.REJECTED, hasUnfinishedAttempt, reachesOutside);
    }
}
