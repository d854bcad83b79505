package dev.casty.runtime.durable.effects;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.delivery.RequestStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the attempts that wait in memory for a deferred reply. Their callers poll, so holding an attempt only saves time,
 * and any of them can be told to ask again. Confined to the actor's thread.
 */
final class WaitingAttempts {
    private static final long MAX_BYTES = 16 << 20;

    /** The approximate size of an attempt without its message, which also limits their number. */
    private static final int ATTEMPT_BYTES = 512;

    /** By the stamp of the pending request. */
    private final Map<Long, List<Attempt>> byStamp = new LinkedHashMap<>();

    private long bytes;

    private record Attempt(Ask ask, long bytes) {}

    boolean isEmpty() {
        return byStamp.isEmpty();
    }

    /** Holds an attempt, or returns false if there is no capacity for it. */
    boolean add(long stamp, Ask ask, int messageBytes) {
        if (bytes >= MAX_BYTES) {
            return false;
        }
        var attempt = new Attempt(ask, (long) ATTEMPT_BYTES + messageBytes);
        byStamp.computeIfAbsent(stamp, _ -> new ArrayList<>(1)).add(attempt);
        bytes += attempt.bytes();
        return true;
    }

    /** Removes and returns the attempts of one request. */
    List<Ask> take(long stamp) {
        var attempts = byStamp.remove(stamp);
        if (attempts == null) {
            return List.of();
        }
        attempts.forEach(each -> bytes -= each.bytes());
        return attempts.stream().map(Attempt::ask).toList();
    }

    /** Tells all attempts to ask again. */
    void releaseAll() {
        byStamp.values().forEach(attempts -> attempts.forEach(each -> each.ask().complete(RequestStatus.PENDING)));
        byStamp.clear();
        bytes = 0;
    }
}
