package dev.casty.runtime.cell;

import dev.casty.runtime.actor.host.DeferredEffect;

/**
 * Cancels a timer, a watch or a callback if the handler that has started it is rolled back. Its message might otherwise refund
 * what was never paid.
 *
 * @param mayReleaseEarly whether it waits for an ask that a blocking one sends early, and that no rollback takes back then
 */
record Cancellation(Runnable cancel, boolean mayReleaseEarly) implements DeferredEffect {
    static void onRollback(Cell cell, Runnable cancel) {
        onRollback(cell, false, cancel);
    }

    static void onRollback(Cell cell, boolean awaitsAsk, Runnable cancel) {
        if (cell.isHolding() && (cell.type().hasLosslessDefaults() || CellTransaction.isHeld(cell))) {
            cell.hold(new Cancellation(cancel, awaitsAsk));
        }
    }

    @Override
    public void release() {}

    @Override
    public void refuse(String reason, Throwable cause) {
        cancel.run();
    }
}
