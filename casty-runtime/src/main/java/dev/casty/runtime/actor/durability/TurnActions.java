package dev.casty.runtime.actor.durability;

/** Collects the actions in memory of a running turn, so that a rollback can drop or undo them. */
public interface TurnActions {
    /** Defers an action until the turn has succeeded. It precedes the next message, so it doesn't wait for the journal. */
    void atEnd(ActionTarget target, Runnable action);

    void onRollback(ActionTarget target, Runnable undo);

    /** Registers how to return to the behavior stack with which the turn began. */
    void onBehaviorChange(Runnable undo);

    /** Performs the deferred actions now, because the next one depends on them. Only a restart undoes that. */
    void actNow();

    /** Notes that a rollback of this turn needs a restart. */
    void cantUndo();

    void stopAtEnd();

    /** Makes the running handler end as if it had thrown this refusal. */
    void refuseAtEnd(Throwable cause);

    /** Makes the running handler fail when it returns, which rolls it back without a restart. */
    void failAtEnd(Throwable cause);
}
