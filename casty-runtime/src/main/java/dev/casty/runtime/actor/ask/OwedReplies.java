package dev.casty.runtime.actor.ask;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Tracks the asks that an actor will answer after their handlers have returned. Thread-safe. */
public final class OwedReplies {
    private static final int MIN_PURGE_THRESHOLD = 16;

    private final List<Ask> unanswered = new ArrayList<>();
    private int purgeThreshold = MIN_PURGE_THRESHOLD;

    public synchronized void add(Ask ask) {
        if (unanswered.size() >= purgeThreshold) {
            purge();
            purgeThreshold = Math.max(MIN_PURGE_THRESHOLD, 2 * unanswered.size());
        }
        unanswered.add(ask);
    }

    /** Whether every ask has been answered or has timed out. */
    public synchronized boolean isEmpty() {
        purge();
        return unanswered.isEmpty();
    }

    /** Whether a caller on another node is still waiting. */
    public synchronized boolean hasRemoteCaller() {
        purge();
        return unanswered.stream().anyMatch(ReceivedAsk.class::isInstance);
    }

    /** See {@link Ask#guard}. */
    public synchronized void guard(BooleanSupplier hasLostChange) {
        unanswered.forEach(each -> each.guard(hasLostChange));
    }

    /** Removes and returns the unanswered asks that match. */
    public synchronized List<Ask> take(Predicate<Ask> filter) {
        purge();
        var taken = unanswered.stream().filter(filter).toList();
        unanswered.removeIf(filter);
        return taken;
    }

    private void purge() {
        unanswered.removeIf(ask -> ask.isDone() || ask.nanosLeft() <= 0);
    }
}
