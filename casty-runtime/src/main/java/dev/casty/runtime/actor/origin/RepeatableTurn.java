package dev.casty.runtime.actor.origin;

import org.jspecify.annotations.Nullable;

/**
 * One attempt of a turn that Casty may repeat, as the receivers of its read-only messages see it. They record a violation here, so
 * that no {@code catch} on the way back can hide it. Another node has its own instance for each message. Thread-safe.
 */
public final class RepeatableTurn {
    final String actorClass;
    final String message;
    final String path;

    private int unanswered;
    private boolean hasSucceeded;
    private volatile boolean hasSentEarly;
    private volatile boolean hasLeftChange;
    private @Nullable String violation;
    private @Nullable Runnable onAnswered;

    public RepeatableTurn(String actorClass, String message, String path) {
        this.actorClass = actorClass;
        this.message = message;
        this.path = path;
    }

    /** Returns the turn of a saga's undo method whose step may not have happened. */
    public static RepeatableTurn ofUndo(String actorClass, String path) {
        return new RepeatableTurn(actorClass, "", path);
    }

    public boolean isUndo() {
        return message.isEmpty();
    }

    public String actorClass() {
        return actorClass;
    }

    /** Notes that an ask has let one of the turn's sends leave before the commit. */
    public void sentEarly() {
        hasSentEarly = true;
    }

    public boolean hasSentEarly() {
        return hasSentEarly;
    }

    /** Notes that a change by one of the turn's messages couldn't be rejected, so that a retry makes it again. */
    public void leftChange() {
        hasLeftChange = true;
    }

    public boolean hasLeftChange() {
        return hasLeftChange;
    }

    public String path() {
        return path;
    }

    /** Returns why the turn has to fail, or null. */
    public synchronized @Nullable String violation() {
        return violation;
    }

    /** Makes the turn fail. Returns false if it has already succeeded, and so won't be repeated. */
    public synchronized boolean reject(String reason) {
        violation = violation == null && !hasSucceeded ? reason : violation;
        return !hasSucceeded;
    }

    synchronized boolean hasSucceeded() {
        return hasSucceeded;
    }

    /** Ends the turn, unless it has a violation or an unanswered message. One that fails keeps rejecting its late messages. */
    public synchronized boolean tryToSucceed() {
        hasSucceeded |= violation == null && unanswered == 0;
        return hasSucceeded;
    }

    /** Makes the turn wait for a message, until {@link #answered}. */
    public synchronized void sent() {
        unanswered++;
    }

    public void answered() {
        Runnable task = null;
        synchronized (this) {
            if (--unanswered == 0) {
                task = onAnswered;
                onAnswered = null;
            }
        }
        if (task != null) {
            task.run();
        }
    }

    /** Runs a short task when all messages are answered. Returns false instead if there is nothing to wait for. */
    public synchronized boolean whenAnswered(Runnable task) {
        onAnswered = unanswered > 0 && violation == null ? task : null;
        return onAnswered != null;
    }

    @Override
    public String toString() {
        return isUndo() ? "an undo method of " + path : "the handler of " + message + " in " + path;
    }
}
