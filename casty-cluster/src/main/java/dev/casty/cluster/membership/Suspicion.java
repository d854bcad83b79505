package dev.casty.cluster.membership;

import java.util.HashSet;
import java.util.Set;

/**
 * The timeout after which a suspected peer is declared dead. It starts long and shrinks with each independent
 * confirmation (Lifeguard §IV.B), because no other member will confirm if the fault is on this node.
 */
final class Suspicion {
    /** The ratio of the unconfirmed timeout to the minimum timeout. */
    private static final int LONGEST = 6;
    /** The number of confirmations that reduce the timeout to its minimum. */
    private static final int ENOUGH = 3;

    private final long min;
    private final long max;
    private final int enough;
    private final long answerNanos;
    private final Set<Long> accusers = new HashSet<>();
    private long begin;
    private long deadline;
    private boolean asked;
    private long askedAt;

    /**
     * Starts a suspicion.
     *
     * @param others the number of live members besides this node and the suspect
     * @param patience how many times the timeout is doubled
     */
    Suspicion(Rumor rumor, SwimSettings settings, int others, int patience, long now) {
        double nodes = Math.max(1, Math.log10(others + 2.0));
        min = (long) (settings.suspicionMultiplier() * nodes * settings.periodNanos()) << patience;
        // Don't wait for confirmations in a cluster that is too small to provide them.
        enough = others < ENOUGH ? 0 : ENOUGH;
        max = enough == 0 ? min : LONGEST * min;
        answerNanos = settings.pingTimeoutNanos();
        begin = now;
        confirm(rumor.accuser());
    }

    /** Records an accuser. Returns whether it shortened the timeout and should be gossiped. */
    boolean confirm(long accuser) {
        if (accusers.size() > enough || !accusers.add(accuser)) {
            return false;
        }
        double share = enough == 0 ? 1 : Math.log(accusers.size()) / Math.log(enough + 1.0);
        deadline = begin + Math.max(min, (long) (max - (max - min) * share));
        return true;
    }

    /** Returns whether half the minimum timeout has passed and the suspect has failed to answer a direct ping. */
    boolean isRipe(long now) {
        return now - begin >= min / 2 && asked && now - askedAt >= answerNanos;
    }

    /** Records that the suspect is being pinged because another node declared it dead. Returns true only once. */
    boolean ask(long now) {
        if (asked) {
            return false;
        }
        asked = true;
        askedAt = now;
        return true;
    }

    long deadline() {
        return deadline;
    }

    /** Postpones the deadline after this node was paused. */
    void shift(long nanos) {
        begin += nanos;
        deadline += nanos;
        askedAt += nanos;
    }
}
