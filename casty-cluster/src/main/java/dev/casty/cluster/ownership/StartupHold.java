package dev.casty.cluster.ownership;

/**
 * Keeps a node from taking shards while its application is still starting. A held node stays off the roster, so no
 * shard is assigned to it, but it votes, serves the states that it already stores and forwards messages to their
 * owners. The hold ends when the application releases it, or earlier if a message can't be served without this node.
 * A node without the role {@code main} is held for good. Thread-safe.
 */
public final class StartupHold {
    private final boolean isPermanent;
    private volatile boolean held;

    public StartupHold(boolean held) {
        this(held, false);
    }

    private StartupHold(boolean held, boolean isPermanent) {
        this.held = held;
        this.isPermanent = isPermanent;
    }

    /** Returns a hold that nothing releases. */
    public static StartupHold permanent() {
        return new StartupHold(true, true);
    }

    public boolean isPermanent() {
        return isPermanent;
    }

    public boolean isHeld() {
        return held;
    }

    /** Ends the hold, unless it is permanent. The node adds itself to the roster at its next periodic check. */
    public void release() {
        held = isPermanent;
    }
}
