package dev.casty.cluster.membership;

/** Lifeguard's local health multiplier (§IV.A), which lengthens probe timeouts while this node itself seems slow. */
final class LocalHealth {
    private static final int MAX = 8;

    private int score;

    /** Records a successful probe. */
    void improve() {
        score = Math.max(0, score - 1);
    }

    /** Records a failure that may be this node's own fault. */
    void degrade(int by) {
        score = Math.min(MAX, score + by);
    }

    /** Scales a timeout by the multiplier. */
    long scaled(long nanos) {
        return nanos * (score + 1);
    }
}
