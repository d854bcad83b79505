package dev.casty.inspect;

/**
 * An action of {@link Operations#repair}.
 *
 * @since 0.1.0
 */
public enum RepairAction {
    /** Ends the backoff of a failing effect. The attempt counts toward the limit of its retry policy. */
    RETRY,
    /**
     * Moves a dead letter to the end of its channel. It keeps its delivery id, and its attempts start from zero. It is
     * refused if the sender is replicated with the consistency level {@code ONE}.
     */
    RESEND,
    /**
     * Ends an effect other than a reminder, and reports it as a {@link dev.casty.SystemEvent.DeadLetter}. An attempt
     * that was already sent may still be handled. A dropped call gets the result {@link dev.casty.Result.Unknown}.
     * A projection skips the event on which it fails.
     */
    DROP,
    /** Makes a reminder due now. A repeating reminder continues at its interval from then on. */
    FIRE,
    /** Cancels a reminder, and reports it as a {@link dev.casty.SystemEvent.DeadLetter}. */
    CANCEL;

    /** Returns whether this action can be applied to an effect. */
    public boolean appliesTo(EffectReport effect) {
        return switch (this) {
            case RETRY -> effect.status() == EffectReport.Status.FAILING;
            case RESEND -> effect.status() == EffectReport.Status.DEAD_LETTER;
            case DROP -> effect.kind() != EffectReport.Kind.REMINDER;
            case FIRE, CANCEL -> effect.kind() == EffectReport.Kind.REMINDER;
        };
    }
}
