package dev.casty.tests.guarantees.subscriptions;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Shows how far the listeners have got, without the message that would activate them. Thread-safe. */
public final class ListenerLog {
    private final Map<Integer, Integer> latestEvents = new HashMap<>();
    private final Set<Integer> ended = new HashSet<>();

    synchronized void onEvent(int listener, int number) {
        latestEvents.put(listener, number);
    }

    synchronized void onEnd(int listener) {
        ended.add(listener);
    }

    /** Whether this is the latest event that the listener has been given, or its subscription has ended. */
    public synchronized boolean hasReached(int listener, int number) {
        return ended.contains(listener) || latestEvents.getOrDefault(listener, 0) == number;
    }
}
