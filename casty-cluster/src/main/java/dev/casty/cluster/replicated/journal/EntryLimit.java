package dev.casty.cluster.replicated.journal;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.link.Capability;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The size limit for replicated entries, which applies only beside nodes that can't reassemble them. Thread-safe.
 *
 * @param olderNodes returns the members without {@link Capability#FRAGMENTS}
 * @param warnings gets the reports of entries that were stored before such a node joined
 */
public record EntryLimit(MessageLimits limits, Supplier<List<NodeAddress>> olderNodes, Consumer<String> warnings) {

    /** The maximum overhead of an item, apart from its key. */
    private static final int HEADER_BYTES = 64;

    int maxBytes() {
        return olderNodes.get().isEmpty() ? Integer.MAX_VALUE : limits.maxMessageBytes();
    }

    JournalException exceededBy(String key, int bytes) {
        return new JournalException(describe(key, bytes, olderNodes.get()));
    }

    /** Returns whether a peer accepts the entries, and reports it otherwise. It would close the connection on them. */
    public boolean allows(PeerLink to, String key, List<Entry> entries) {
        for (var each : entries) {
            int bytes = each.payload().length;
            if (bytes > limits.maxItemBytes() - key.length() - HEADER_BYTES && !to.supports(Capability.FRAGMENTS)) {
                warnings.accept("a shard can't be copied, because "
                        + describe(key, bytes, List.of(to.peer().address())));
                return false;
            }
        }
        return true;
    }

    private String describe(String key, int bytes, List<NodeAddress> nodes) {
        return "an entry of " + key + " has " + bytes + " bytes, but replicas take at most " + limits.maxMessageBytes()
                + " at once with the version of Casty on " + nodes
                + ": finish the upgrade, or raise maxMessageBytes on all nodes";
    }
}
