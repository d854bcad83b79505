package dev.casty.runtime.cell;

import dev.casty.runtime.host.ForwardingAddress;
import org.jspecify.annotations.Nullable;

/**
 * When an actor leaves memory: no message has come for a while, and nothing is to come that only this instance could go on with. One
 * timer for each actor, which looks once a period. For the cell's own thread.
 */
final class Passivation {
    private final Cell cell;
    private final long idleNanos;
    private final @Nullable ForwardingAddress forwarding;
    private @Nullable ReceiveTimeout quiet;

    // Each side writes its flag before it reads the other, so at least one of them notices.
    private volatile boolean isReferenced;
    private volatile boolean hasLeftNothing;

    /**
     * Of an actor that does not leave before {@link #begin}.
     *
     * @param forwarding who gets the mail that comes afterwards; null if the cell itself goes on
     */
    Passivation(Cell cell, long idleNanos, @Nullable ForwardingAddress forwarding) {
        this.cell = cell;
        this.idleNanos = idleNanos;
        this.forwarding = forwarding;
    }

    /** The actor runs: the time counts from now on, if it does not already. */
    void begin() {
        if (quiet == null) {
            var begun = new ReceiveTimeout(cell, SystemMessage.Passivate.INSTANCE, idleNanos);
            quiet = begun;
            begun.start();
        }
    }

    long idleNanos() {
        return idleNanos;
    }

    /** Who gets the mail that comes afterwards; null if the cell itself goes on. */
    @Nullable
    ForwardingAddress forwarding() {
        return forwarding;
    }

    /** A message has come. */
    void touch() {
        if (quiet != null) {
            quiet.touch();
        }
    }

    /** Decides, as the actor is passivated, whether its spec has to be stored. */
    boolean needsStoredSpec(boolean hasState) {
        hasLeftNothing = !hasState;
        return hasState || isReferenced;
    }

    /** Notes that another actor stores a ref. Returns whether this one must be reactivated to store its spec. Any thread. */
    boolean referenced() {
        if (isReferenced) {
            return false;
        }
        isReferenced = true;
        return hasLeftNothing;
    }

    /** Whether nothing keeps the actor of these extras in memory. */
    boolean allows(Extras all) {
        return (all.owed == null || all.owed.isEmpty())
                && all.continuations == 0
                && all.receiveTimeout == null
                && (all.effects == null || all.effects.isIdle())
                && (all.children == null || all.children.isEmpty())
                && (all.timers == null || all.timers.isEmpty())
                && (all.stash == null || all.stash.isEmpty())
                && (all.watches == null || all.watches.isEmpty());
    }

    /** The actor has stopped, or left. */
    void cancel() {
        if (quiet != null) {
            quiet.callOff();
            quiet = null;
        }
    }
}
