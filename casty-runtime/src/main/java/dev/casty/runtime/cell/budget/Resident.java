package dev.casty.runtime.cell.budget;

import org.jspecify.annotations.Nullable;

/**
 * One activation of an actor that counts toward the {@link MemoryBudget}. The budget's lock guards the fields. The
 * budget calls the methods on any thread, so they must be thread-safe and must not block.
 */
public abstract class Resident {
    @Nullable
    Segment segment;

    @Nullable
    Resident previous;

    @Nullable
    Resident next;

    /** The estimated size, or the reservation while the state is being loaded. */
    long bytes;

    /** When the resident entered its segment. */
    long sinceNanos;

    /** Whether an eviction as a last resort deserves a warning. */
    boolean reliesOnIdleTime;

    protected Resident() {}

    protected abstract Class<?> actorClass();

    /** Returns when the actor last handled a message, or {@code otherwise} if it is not running. */
    protected abstract long lastUseNanos(long otherwise);

    /**
     * Whether the activation must start now although there is no room, after it has waited this long.
     *
     * @param isOverloaded whether the journal has too many loads, so that a request that may be shed is no reason
     */
    protected abstract boolean isUrgent(long waitedNanos, boolean isOverloaded);

    /** Returns the timeout of the request for which the state has been loaded. */
    protected abstract long timeoutNanos();

    /** Whether the actor has ended, and only waits for its last write. */
    protected abstract boolean isEnding();

    /** Starts loading the state, or {@linkplain MemoryBudget#cancel cancels} the activation. Called at most once, without the budget's lock. */
    protected abstract void load();

    /**
     * Asks the actor to passivate, which it may refuse. Called without the budget's lock.
     *
     * @param isLastResort whether the actor has been {@linkplain MemoryBudget#spare spared}, and no longer can be
     */
    protected abstract void evict(boolean isLastResort);
}
