package dev.casty.cluster.node;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.ConnectFailure.Kind;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Records the outcome of a starting node's attempts to reach its seeds, and decides whether it is the first seed.
 *
 * <p>Each node listens before it contacts others. Of two nodes that start together, at least one therefore finds the
 * other, and a node that finds none may start alone, because later nodes will find it. That is only certain if
 * connections are refused: DNS may learn about a new host late, and silence proves nothing. Thread-safe.
 */
final class SeedStatus {
    private final NodeAddress self;
    private final List<NodeAddress> others;
    private final boolean isListed;
    private final Predicate<NodeAddress> isStale;
    private final Map<NodeAddress, ConnectFailure> failures = new ConcurrentHashMap<>();

    SeedStatus(NodeAddress self, List<NodeAddress> seeds) {
        this(self, seeds, _ -> false);
    }

    /**
     * Creates a search that ignores some refusals.
     *
     * @param isStale whether an address is a leftover in the address book, as those of the original are in a copy
     */
    SeedStatus(NodeAddress self, List<NodeAddress> seeds, Predicate<NodeAddress> isStale) {
        this.self = self;
        this.isStale = isStale;
        others = seeds.stream().filter(each -> !each.equals(self)).distinct().toList();
        isListed = seeds.contains(self);
    }

    /** Returns the seeds whose address differs from this node's. One of them may still be an alias of this node. */
    List<NodeAddress> others() {
        return others;
    }

    /** Records a failed connection attempt. */
    void onConnectFailure(NodeAddress address, ConnectFailure failure) {
        if (others.contains(address)) {
            failures.put(address, failure);
        }
    }

    /** Returns whether this node is a seed and certainly the only one that is running. */
    boolean isFirst() {
        return isSeed() && allFailuresMatch(kind -> kind == Kind.NOT_LISTENING || kind == Kind.ITSELF);
    }

    /**
     * Like {@link #isFirst}, but assumes that unknown hosts are not running, once DNS has had time to learn of them.
     */
    boolean isFirstOfThoseKnown() {
        return isSeed() && allFailuresMatch(kind -> kind.compareTo(Kind.UNKNOWN_HOST) <= 0);
    }

    /**
     * Returns whether DNS confirms that no other seed exists: their names are unknown, and the domain that all seeds
     * share resolves to this node alone, as the headless service of a StatefulSet does for its first pod. Unknown names
     * alone prove nothing, because DNS may be down or lagging.
     *
     * @param isLocal whether an address resolves to this node and no other; it may block
     */
    boolean isAloneInDomain(Predicate<NodeAddress> isLocal) {
        var domain = self.host().substring(self.host().indexOf('.') + 1);
        return isListed
                && !domain.isEmpty()
                && others.stream().allMatch(each -> each.host().endsWith("." + domain))
                && allFailuresMatch(kind -> kind == Kind.UNKNOWN_HOST)
                && isLocal.test(new NodeAddress(domain, self.port()));
    }

    /** Returns whether this node is a seed and no other seed has rejected it. Silent seeds are assumed to be down. */
    boolean mayBeFirst() {
        return isSeed()
                && failures.entrySet().stream()
                        .noneMatch(each -> each.getValue().kind() == Kind.REFUSED && !isStale.test(each.getKey()));
    }

    /** Returns whether a seed has refused this node because only one of the two has a shared journal. */
    boolean hasOtherKindOfJournal(NodeAddress seed) {
        return ConnectFailure.OTHER_KIND_OF_JOURNAL.equals(failures.get(seed));
    }

    /** Returns whether this node is a seed, by its own address or by an alias that led back to it. */
    boolean isSeed() {
        return isListed || failures.values().stream().anyMatch(each -> each.kind() == Kind.ITSELF);
    }

    private boolean allFailuresMatch(Predicate<Kind> rule) {
        return others.stream().allMatch(each -> {
            var failure = failures.get(each);
            return failure != null && rule.test(failure.kind());
        });
    }

    /** Describes the outcome for each seed. */
    @Override
    public String toString() {
        return others.stream()
                .map(each -> each + ": "
                        + (failures.containsKey(each) ? failures.get(each).text() : "no response yet"))
                .collect(Collectors.joining("; "));
    }
}
