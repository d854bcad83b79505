package dev.casty.runtime.actor.telemetry;

import java.util.HashMap;
import java.util.Map;

/**
 * Collects the headers, such as a trace context, that listeners attach to a message for another node. They are sent
 * with every message, so headers beyond the limits are dropped.
 */
final class PropagationHeaders {
    static final int MAX_HEADERS = 16;
    /** The W3C limit for baggage, which is the longest known header. */
    static final int MAX_LENGTH = 8192;

    private final Map<String, String> all = new HashMap<>();

    void add(Map<String, String> more) {
        more.forEach(this::add);
    }

    private void add(String name, String value) {
        if (name.length() + value.length() <= MAX_LENGTH && all.size() < MAX_HEADERS) {
            all.put(name, value);
        }
    }

    Map<String, String> all() {
        return all;
    }
}
