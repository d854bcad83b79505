package dev.casty.tests.workflows;

/** A run that the oracle rejects. */
final class Violation extends Exception {
    private static final long serialVersionUID = 1;

    enum Kind {
        /** A leg took effect twice, or was reversed although it hadn't taken effect. */
        MONEY_CREATED,
        /** An undone saga or a skipped step has left an effect. */
        EFFECT_LEFT,
        /** A completed saga lacks an effect. */
        EFFECT_MISSING,
        /** The outcome or the list of completed steps contradicts what has happened. */
        WRONG_STATUS,
        MESSAGE_LOST,
        /** The saga has neither ended nor asked for an operator. */
        STALLED,
        NEEDLESS_WAIT,
        /** The health omits a waiting saga, or reports one that has ended. */
        WRONG_HEALTH,
        /** The balances change if the work of the steps is moved to other methods. */
        SHAPE_MATTERS,
        COMPILE_ERROR,
        /** The simulation or one of the checker's requests has failed. */
        EXCEPTION
    }

    final Kind kind;

    Violation(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }
}
