package dev.casty.cluster.directory;

import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.routing.ClusteredActorFactory;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.view.MembershipView;
import io.netty.buffer.ByteBuf;
import java.util.random.RandomGenerator;

/** Creates and wires one node's components for locating and hosting unsharded clustered actors. */
public record DirectoryServices(
        RegisteredCells cells,
        Registrar registrar,
        DirectoryAntiEntropy antiEntropy,
        DirectoryHandoff handoff,
        DirectoryLookup lookup) {

    /**
     * Creates the components.
     *
     * @param fanout the number of nodes to which each update is gossiped
     * @param compareNanos the anti-entropy interval
     */
    public static DirectoryServices create(
            TargetContext context,
            MembershipView view,
            ClusteredActorFactory factory,
            NamedTargets targets,
            ScopeCheck scopes,
            RandomGenerator random,
            int fanout,
            long compareNanos) {
        var self = context.self();
        var loop = context.loop();
        var links = context.links();
        var directory = new Directory();
        var homes = new HomeNodes(self, view);
        var handoffs = new HandoffTracker(view, loop);
        var publisher = new RegistrationPublisher(self, homes, view, links);
        var gossip = new DirectoryGossip(links, view, loop, random, fanout);
        var cells = new RegisteredCells(context, directory, factory, targets);
        var registrar = new Registrar(context, directory, view, homes, gossip, publisher, cells, targets);
        var antiEntropy = new DirectoryAntiEntropy(directory, handoffs, gossip, links, loop, compareNanos);
        var handoff = new DirectoryHandoff(directory, homes, handoffs, publisher, view, loop, antiEntropy::endHandoff);
        var lookup = new DirectoryLookup(context, directory, registrar, cells, handoffs, view, scopes);
        return new DirectoryServices(cells, registrar, antiEntropy, handoff, lookup);
    }

    /** Handles a peer's anti-entropy request. */
    public void compare(PeerLink from, ByteBuf item) {
        if (antiEntropy.compare(from, item)) {
            handoff.replyTo(from.peer());
        }
    }
}
