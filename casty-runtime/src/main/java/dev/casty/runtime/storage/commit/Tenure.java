package dev.casty.runtime.storage.commit;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tells durable actors whether their process may use a journal that several processes take turns at, as the old and the
 * new instance do during a deployment. Thread-safe.
 *
 * <p>A tenure is a period in which no other process has written. An actor {@linkplain #tryEnter enters} it before it runs
 * any code, and compares its state with the journal if the number has changed. The journal lets the running turns end
 * before it yields, so that their changes don't conflict with those of the next process. Safety doesn't depend on that
 * wait: the journal refuses an entry whose actor another process has changed.
 */
public final class Tenure {
    /** Stands for the time in which another process may write. */
    public static final long NONE = 0;

    private final AtomicInteger turns = new AtomicInteger();
    private final AtomicInteger waiters = new AtomicInteger();
    private volatile long current = NONE;
    private volatile boolean isYielding;
    private volatile CompletableFuture<Boolean> next = new CompletableFuture<>();
    private volatile Runnable listener = () -> {};
    private long last = NONE;

    // ---- for actors

    /** Returns the number of the current tenure, or {@link #NONE}. */
    public long current() {
        return current;
    }

    /** Whether an actor that has entered this tenure may begin another message. */
    public boolean isOpen(long number) {
        return !isYielding && current == number;
    }

    /**
     * Returns the current number, in which case {@link #leave} must follow, or {@link #NONE}.
     *
     * @param isAwaited whether a turn that has entered waits for the caller, which may then enter until the journal yields
     */
    public long tryEnter(boolean isAwaited) {
        turns.incrementAndGet(); // first, so that either the journal sees this turn or the turn sees the flag
        long number = isYielding && !isAwaited ? NONE : current;
        if (number == NONE) {
            leave();
        }
        return number;
    }

    public void leave() {
        turns.decrementAndGet();
    }

    /** Asks for the journal until {@link #endWait}. The callback runs when this process next gets it. */
    public void beginWait(Runnable whenHeld) {
        waiters.incrementAndGet();
        var unused = next.thenRun(whenHeld);
    }

    public void endWait() {
        waiters.decrementAndGet();
    }

    /** Sets the task that runs when a tenure with a new number begins. It must not block. */
    public void onChange(Runnable task) {
        listener = task;
    }

    // ---- for the journal, on one thread at a time

    public boolean isWanted() {
        return waiters.get() > 0;
    }

    /** Begins a tenure, or resumes the last one if no other process has written since. */
    public void begin(boolean othersHaveWritten) {
        boolean isNew = othersHaveWritten || last == NONE;
        last += isNew ? 1 : 0;
        current = last;
        isYielding = false;
        var waiting = next;
        next = new CompletableFuture<>();
        waiting.complete(true);
        if (isNew) {
            listener.run();
        }
    }

    /** Keeps further turns out. */
    public void beginYield() {
        isYielding = true;
    }

    public boolean hasTurns() {
        return turns.get() > 0;
    }

    /** Must be called before another process can write. */
    public void end() {
        current = NONE;
    }
}
