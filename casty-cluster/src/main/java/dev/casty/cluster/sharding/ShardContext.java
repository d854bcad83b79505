package dev.casty.cluster.sharding;

import dev.casty.cluster.link.MemberRoles;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.ownership.OwnershipSettings;
import dev.casty.cluster.ownership.StartupHold;
import dev.casty.cluster.routing.ClusteredActorFactory;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.view.MembershipView;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * The components of a node on which its sharded actors depend.
 *
 * @param closing whether the node is closing
 */
public record ShardContext(
        TargetContext routing,
        Transport transport,
        MembershipView view,
        ClusteredActorFactory factory,
        NamedTargets targets,
        RandomGenerator random,
        OwnershipSettings settings,
        BooleanSupplier closing,
        StartupHold hold) {
    public Peer self() {
        return routing.self();
    }

    public Loop loop() {
        return routing.loop();
    }

    public PeerLinks links() {
        return routing.links();
    }

    public MemberRoles roles() {
        return new MemberRoles(self(), view, links().introductions());
    }
}
