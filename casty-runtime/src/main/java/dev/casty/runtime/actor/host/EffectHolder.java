package dev.casty.runtime.actor.host;

import dev.casty.runtime.dispatch.Runner;
import org.jspecify.annotations.Nullable;

/** A task that can defer its side effects, which in practice is a durable actor while its handler runs. */
public interface EffectHolder {
    /** Whether effects are being deferred now. Called on the holder's own thread. */
    boolean isHolding();

    /** Defers an effect. Allowed only while {@link #isHolding} is true. */
    void hold(DeferredEffect effect);

    /** Releases the handler's messages before it blocks on an actor that may need them; see {@link #afterBlocking}. */
    void beforeBlocking();

    /** Signals that the handler is running again. */
    void afterBlocking();

    /** Waits until the commits of the transactions that precede the running one have an outcome, so that a query sees their rows. */
    void beforeQuery();

    /** Returns the observer of a transaction that the running handler starts, or null. */
    @Nullable
    TransactionObserver transactionObserver();

    /** Returns the holder whose handler is running on the current thread, or null if effects are not being deferred. */
    static @Nullable EffectHolder current() {
        return InUse.inUse && Runner.currentTask() instanceof EffectHolder holder && holder.isHolding() ? holder : null;
    }

    /** Enables {@link #current}. Called before a durable actor first runs. */
    static void enable() {
        InUse.inUse = true;
    }

    /**
     * Records whether this JVM has ever had a durable actor, so that senders can skip the lookup until then. The field
     * need not be volatile: a stale read only matters to a durable actor, which has already seen the write.
     */
    final class InUse {
        private static boolean inUse;

        private InUse() {}
    }
}
