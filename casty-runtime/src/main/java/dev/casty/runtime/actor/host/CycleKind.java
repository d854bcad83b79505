package dev.casty.runtime.actor.host;

/**
 * The cycles of pending waits that count as deadlocks. Any other cycle is left to its short timeout, for which the
 * caller probably has a fallback.
 */
public enum CycleKind {
    /** A cycle of blocking asks, whatever their timeouts. */
    PLAIN_ASKS,
    /** A cycle of any waits, none of which has a short timeout. */
    LONG_WAITS;

    /** Whether a wait can be part of such a cycle. */
    public boolean includes(WaitEdge wait) {
        return wait.isPending() && (this == PLAIN_ASKS ? wait.isPlainAsk() : !wait.hasShortTimeout());
    }
}
