package dev.casty.runtime.durable;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** Asks a durable actor to process its journal receipts, coalescing repeated requests. Thread-safe. */
final class SettleRequest implements Runnable {
    private static final VarHandle REQUESTED;

    static {
        try {
            REQUESTED = MethodHandles.lookup().findVarHandle(SettleRequest.class, "requested", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final PersistentActor actor;
    private volatile boolean requested;

    SettleRequest(PersistentActor actor) {
        this.actor = actor;
    }

    @Override
    public void run() {
        if (REQUESTED.compareAndSet(this, false, true)) {
            actor.settleSoon();
        }
    }

    /** Called when the actor starts to settle, so that any later request notifies it again. */
    void reset() {
        requested = false;
    }

    PersistentActor actor() {
        return actor;
    }
}
