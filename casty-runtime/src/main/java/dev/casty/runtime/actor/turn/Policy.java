package dev.casty.runtime.actor.turn;

import dev.casty.spi.ActorType;

/** The rules that depend on the version of the defaults with which a class was compiled; see {@code docs/reference/upgrading.md}. */
public enum Policy {
    V1,
    V2,
    V3;

    /** Returns the rules of a durable class. Those that concern other classes too are static methods. */
    public static Policy of(ActorType<?, ?> type) {
        return !type.hasLosslessDefaults() ? V1 : hasVersion3(type) ? V3 : V2;
    }

    private static boolean hasVersion3(ActorType<?, ?> type) {
        return type.defaults() >= 3;
    }

    // ---- since version 3

    /** Whether a repeatable handler may change other actors only exactly once. Otherwise a violation is only reported. */
    public static boolean enforcesReadOnlyRule(ActorType<?, ?> type) {
        return hasVersion3(type);
    }

    /** Whether a handler's {@code once} request is rejected if its receiver may have forgotten an earlier attempt. */
    public static boolean rejectsLateRetries(ActorType<?, ?> type) {
        return hasVersion3(type);
    }

    /** Whether the {@code once} requests of a repeatable handler are stored before they leave, rather than kept in memory. */
    public boolean storesOnceAsks() {
        return this == V3;
    }

    /** Whether a rollback of a repeatable handler cancels all of its callbacks, which a retry would register again. */
    public boolean cancelsCallbacksOfRetries() {
        return this == V3;
    }

    /** Whether an overloaded actor may reject an ask or a transaction that it would handle too late. */
    public boolean shedsLoad() {
        return this == V3;
    }

    /**
     * Whether a transaction may run behind commits that are only queued, and fail with them. With older defaults, its caller
     * may not expect to retry, and its block may read the participants' stored states in another way.
     */
    public boolean followsQueuedCommits() {
        return this == V3;
    }

    /** Whether a saga waits, for a call or for an operator, where it would otherwise guess and report that. */
    public boolean waitsInDoubt() {
        return this == V3;
    }

    /**
     * Whether a handler that returns a failed stage is rolled back in place, however its message has arrived. Otherwise
     * it is committed after a send or an ask, and fails its actor after any other message.
     */
    public boolean rollsBackFailedStages() {
        return this == V3;
    }

    // ---- since version 2

    /** Whether a refusal without an exception, such as {@code ctx.refuse}, rolls its handler back too. */
    public boolean rollsBackEveryRefusal() {
        return this != V1;
    }

    /**
     * Whether a handler's timers, children, watches and callbacks are undone even if it has failed, or has refused without
     * changing a field. A new child then starts only after the commit.
     */
    public boolean undoesEveryAction() {
        return this != V1;
    }

    /** Whether the messages of a hook that sees rolled-back fields are discarded after any failure, and not only after an abort. */
    public boolean discardsEffectsOfStaleHooks() {
        return this != V1;
    }

    /** Whether a failing effect is retried until it succeeds. Its sender's backlog is then bounded, and its restarts have no backoff. */
    public boolean retriesWithoutLimit() {
        return this != V1;
    }

    /** Whether a timer that the start hook repeats after a restart keeps its due time. */
    public boolean keepsDueTimes() {
        return this != V1;
    }

    /** Whether request ids are kept for their whole retention time, unless the class sets a count. */
    public boolean keepsAllRequestIds() {
        return this != V1;
    }
}
