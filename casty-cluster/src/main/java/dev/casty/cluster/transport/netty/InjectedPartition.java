package dev.casty.cluster.transport.netty;

import dev.casty.cluster.NodeAddress;
import java.util.function.Predicate;

/** A simulated network partition: the addresses to and from which a node deliberately drops frames. */
record InjectedPartition(Predicate<NodeAddress> to, Predicate<NodeAddress> from) {
    static final InjectedPartition NONE = new InjectedPartition(address -> false, address -> false);

    boolean dropsTo(NodeAddress address) {
        return to.test(address);
    }

    boolean dropsFrom(NodeAddress address) {
        return from.test(address);
    }

    /** Returns whether both directions are blocked, in which case no connection is established either. */
    boolean severs(NodeAddress address) {
        return dropsTo(address) && dropsFrom(address);
    }
}
