package dev.casty.cluster.membership;

import dev.casty.cluster.NodeAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/** The current faults of the simulated network: loss, duplication, delay and broken links. */
final class FaultyNetwork {
    static final long MILLI = 1_000_000;

    private final RandomGenerator random;
    private final Set<Link> cuts = new HashSet<>();
    private final Set<Link> rejects = new HashSet<>();
    double loss;
    double duplication;
    long maxDelay = 2 * MILLI;
    /** Whether sending to an address without a process reports a refused connection. */
    boolean refuses;

    private record Link(NodeAddress from, NodeAddress to) {}

    FaultyNetwork(RandomGenerator random) {
        this.random = random;
    }

    /** Drops all messages in one direction. */
    void cut(NodeAddress from, NodeAddress to) {
        cuts.add(new Link(from, to));
    }

    /** Like {@link #cut}, but the sender sees a refused connection, as with a rejecting firewall. */
    void reject(NodeAddress from, NodeAddress to) {
        cut(from, to);
        rejects.add(new Link(from, to));
    }

    boolean isRejected(NodeAddress from, NodeAddress to) {
        return rejects.contains(new Link(from, to));
    }

    void reconnect(NodeAddress from, NodeAddress to) {
        cuts.remove(new Link(from, to));
        rejects.remove(new Link(from, to));
    }

    /** Removes all faults. */
    void heal() {
        cuts.clear();
        rejects.clear();
        loss = 0;
        duplication = 0;
        maxDelay = 2 * MILLI;
    }

    boolean isCut(NodeAddress from, NodeAddress to) {
        return !cuts.isEmpty() && cuts.contains(new Link(from, to));
    }

    /** Returns how many copies of a message arrive. */
    int copies(NodeAddress from, NodeAddress to) {
        if (isCut(from, to) || loss > 0 && random.nextDouble() < loss) {
            return 0;
        }
        return duplication > 0 && random.nextDouble() < duplication ? 2 : 1;
    }

    /** Returns a random delay per message, so that messages are reordered. */
    long delay() {
        return random.nextLong(maxDelay / 20, maxDelay);
    }
}
