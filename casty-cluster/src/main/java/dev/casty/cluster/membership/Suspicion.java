package dev.casty.cluster.membership;

import java.util.HashSet;
import java.util.Set;

/**
 * The timeout after which a suspected peer is declared dead. It starts long and shrinks with each independent
 * confirmation (Lifeguard §IV.B), because no other member will confirm if the fault is on this node.
 */
final class Suspicion {
    /** The ratio of the unconfirmed timeout to the minimum timeout. */
    private static final int MAX_TIMEOUT_MULTIPLIER = 6;
    /** The number of confirmations that reduce the timeout to its minimum. */
    private static final int CONFIRMATIONS = 3;

    private final long min;
    private final long max;
    private final int expectedConfirmations;
    private final long pingTimeoutNanos;
    private final Set<Long> accusers = new HashSet<>();
    private long startedAt;
    private long deadline;
    private boolean pinged;
    private long pingedAt;

    /**
     * Starts a suspicion.
     *
     * @param others the number of live members besides this node and the suspect
     * @param doublings how many times the timeout is doubled
     */
    Suspicion(Rumor rumor, SwimSettings settings, int others, int doublings, long now) {
        double nodes = Math.max(1, Math.log10(others + 2.0));
        min = (long) (settings.suspicionMultiplier() * nodes * settings.periodNanos()) << doublings;
        // Don't wait for confirmations in a cluster that is too small to provide them.
        expectedConfirmations = others < CONFIRMATIONS ? 0 : CONFIRMATIONS;
        max = expectedConfirmations == 0 ? min : MAX_TIMEOUT_MULTIPLIER * min;
        pingTimeoutNanos = settings.pingTimeoutNanos();
        startedAt = now;
        confirm(rumor.accuser());
    }

    /** Records an accuser. Returns whether it shortened the timeout and should be gossiped. */
    boolean confirm(long accuser) {
        if (accusers.size() > expectedConfirmations || !accusers.add(accuser)) {
            return false;
        }
        double fraction =
                expectedConfirmations == 0 ? 1 : Math.log(accusers.size()) / Math.log(expectedConfirmations + 1.0);
        deadline = startedAt + Math.max(min, (long) (max - (max - min) * fraction));
        return true;
    }

    /** Returns whether half the minimum timeout has passed and the suspect has failed to answer a direct ping. */
    boolean hadChanceToRefute(long now) {
        return now - startedAt >= min / 2 && pinged && now - pingedAt >= pingTimeoutNanos;
    }

    /** Records that the suspect is being pinged because another node declared it dead. Returns true only once. */
    boolean markPinged(long now) {
        if (pinged) {
            return false;
        }
        pinged = true;
        pingedAt = now;
        return true;
    }

    long deadline() {
        return deadline;
    }

    /** Postpones the deadline after this node was paused. */
    void postpone(long nanos) {
        startedAt += nanos;
        deadline += nanos;
        pingedAt += nanos;
    }
}
