package dev.casty.runtime.actor.durability;

import dev.casty.runtime.actor.host.StateMergeRequest;
import org.jspecify.annotations.Nullable;

/** The steps that a durable actor adds to the start, the restart and the stop of an instance. */
public interface DurableLifecycle {
    // ---- starting

    /** Reads the state in the background, and then runs a task. Thread-safe. */
    void prefetch(Runnable then);

    /** Creates an instance with the stored state, or returns null if the cell stays dormant. */
    @Nullable
    Object recover(boolean isRestart) throws Throwable;

    /** Continues the work that the state contains. */
    void startEffects();

    /** Runs a hook or a callback as a turn. If that throws, the caller must {@link #fail} it. */
    void run(Hook body) throws Throwable;

    /** Merges a diverged version of the state into the current instance. */
    void merge(StateMergeRequest versions) throws Throwable;

    // ---- failing and restarting

    /** Discards the running turn, if there is one. Nothing is written from the instance any more. */
    void fail(Throwable cause);

    /** Makes the replies that the instance owes fail if a callback changes its fields, which are no longer written. */
    void guardReplies();

    /** Ends the stored effects here, because another node has the state now. */
    void stateLost();

    /** Whether the state can't be read, which a restart would not change. */
    boolean isUnreadable();

    /** Whether a restart would end, postpone or repeat any work of this half. */
    boolean isDisturbedByRestart();

    /** Runs the task that calls an instance's last hook, on whose changes no reply depends. */
    void runLast(Runnable task);

    void instanceEnded();

    // ---- stopping

    /** Does the last bookkeeping. Returns false if the passivation has to wait for that. */
    boolean beforePassivation();

    /** Retires a dormant cell, and returns whether its tombstone stays. */
    boolean retireDormant();

    /** Ends the stored effects, runs the instance's last hook if there is one, and writes the last entries. */
    void stopInstance();

    /** Whether nothing awaits the journal. Otherwise the actor is notified of each receipt. */
    boolean isSettled();

    /** Returns whether the stop has to wait for the receipts of its last entries. */
    boolean deferStop();

    boolean isStopDeferred();

    /** Processes the results of journal writes. Returns whether a deferred stop can be completed now. */
    boolean settle();

    /** Whether the stored state must decide if the next activation creates an instance. */
    boolean mayHaveEnded();

    /** Called when the actor has stopped or been passivated. */
    void stopped();

    boolean hasFailedWrite();

    /** Whether the state was deleted without leaving a tombstone. */
    boolean isDeleted();

    /** Whether this activation has begun an erasure. Thread-safe. */
    boolean wasErased();

    // ---- the memory budget

    /** Starts estimating the heap of the state. */
    void estimateHeap();

    long heapBytes();

    /** Returns the part of {@link #heapBytes} that the ids of {@code once} requests take. */
    long idBytes();

    /** Whether a stored effect is due. */
    boolean isDue();

    /** Leaves the retries to a stored wake time, as long as the histories of all such failures fit into a limit. */
    void parkRetries(long maxHistoryBytes);

    boolean hasParkedRetries();

    /** Whether the journal has a state of the actor other than a tombstone, or is about to. */
    boolean hasState();
}
