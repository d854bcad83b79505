package dev.casty.cluster.membership;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * SWIM's dissemination buffer (§4.1): holds the latest rumor per peer, and piggybacks it on messages until all members
 * have probably received it.
 *
 * <p>Unlike SWIM, which prefers the least-sent rumors, this sends the newest first. Otherwise a burst of a thousand
 * rumors would each be sent once before any was sent twice, and an important one would spread slowly.
 * {@link AntiEntropy} repairs whatever is left out.
 */
final class DisseminationBuffer {
    /** Keeps messages small; a rumor takes about 40 bytes. */
    static final int MAX_PER_MESSAGE = 8;
    /** Beyond this limit the oldest rumor is dropped, since others probably know it by then. */
    static final int MAX_WAITING = 2_000;
    /** A rumor is sent this many times the logarithm of the cluster size. */
    private static final int RETRANSMIT_MULTIPLIER = 4;

    /** Newest last. */
    private final LinkedHashMap<Peer, Pending> waiting = new LinkedHashMap<>();

    private static final class Pending {
        private final Rumor rumor;
        private int transmissions;

        Pending(Rumor rumor) {
            this.rumor = rumor;
        }
    }

    /** Adds a rumor, replacing any earlier one about the same peer. */
    void add(Rumor rumor) {
        waiting.remove(rumor.peer());
        waiting.putLast(rumor.peer(), new Pending(rumor));
        if (waiting.size() > MAX_WAITING) {
            waiting.pollFirstEntry();
        }
    }

    /** Returns the rumors to piggyback on one message, given the number of live nodes. */
    List<Rumor> take(int nodes) {
        int maxTransmissions = RETRANSMIT_MULTIPLIER * (int) Math.ceil(Math.log10(nodes + 1.0));
        var taken = new ArrayList<Rumor>();
        var newest = waiting.sequencedValues().reversed().iterator();
        while (newest.hasNext() && taken.size() < MAX_PER_MESSAGE) {
            var pending = newest.next();
            taken.add(pending.rumor);
            if (++pending.transmissions >= maxTransmissions) {
                newest.remove();
            }
        }
        return taken;
    }
}
