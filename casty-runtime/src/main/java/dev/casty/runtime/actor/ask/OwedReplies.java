package dev.casty.runtime.actor.ask;

import java.util.ArrayList;
import java.util.List;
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
        while (!unanswered.isEmpty() && isOver(unanswered.getLast())) {
            unanswered.removeLast();
        }
        return unanswered.isEmpty();
    }

    /** Whether a caller on another node is still waiting. */
    public synchronized boolean hasRemoteCaller() {
        purge();
        return unanswered.stream().anyMatch(ReceivedAsk.class::isInstance);
    }

    public synchronized List<Ask> all() {
        purge();
        return List.copyOf(unanswered);
    }

    /** Removes and returns the unanswered asks that match. */
    public synchronized List<Ask> take(Predicate<Ask> filter) {
        purge();
        var taken = unanswered.stream().filter(filter).toList();
        unanswered.removeIf(filter);
        return taken;
    }

    private void purge() {
        unanswered.removeIf(OwedReplies::isOver);
    }

    private static boolean isOver(Ask ask) {
        return ask.isDone() || ask.nanosLeft() <= 0;
    }
}
