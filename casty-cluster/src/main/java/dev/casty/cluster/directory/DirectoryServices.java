package dev.casty.cluster.directory;

import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.routing.ClusteredActorFactory;
import dev.casty.cluster.routing.HandoverOrdering;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.spi.Addresses;
import io.netty.buffer.ByteBuf;
import java.util.random.RandomGenerator;

/** Creates and wires one node's components for locating and hosting unsharded clustered actors. */
public final class DirectoryServices {
    private final RegisteredCells cells;
    private final Registrar registrar;
    private final DirectoryAntiEntropy antiEntropy;
    private final DirectoryHandoff handoff;
    private final DirectoryLookup lookup;

    /**
     * Creates the components.
     *
     * @param addresses serializes the refs in specs
     * @param fanout the number of nodes to which each update is gossiped
     * @param compareNanos the anti-entropy interval
     */
    public DirectoryServices(
            Peer self,
            Loop loop,
            MembershipView view,
            PeerLinks links,
            ClusteredActorFactory factory,
            NamedTargets targets,
            HandoverOrdering handovers,
            HostedSystem local,
            Addresses addresses,
            MessageLimits limits,
            ScopeCheck scopes,
            RandomGenerator random,
            int fanout,
            long compareNanos) {
        var directory = new Directory();
        var homes = new HomeNodes(self, view);
        var handoffs = new HandoffTracker(view, loop);
        var publisher = new RegistrationPublisher(self, homes, view, links);
        var gossip = new DirectoryGossip(links, view, loop, random, fanout);
        cells = new RegisteredCells(self, directory, factory, targets, handovers, local);
        registrar = new Registrar(self, loop, directory, view, homes, gossip, publisher, cells, targets);
        antiEntropy = new DirectoryAntiEntropy(directory, homes, handoffs, gossip, links, loop, compareNanos);
        handoff = new DirectoryHandoff(directory, homes, handoffs, publisher, view, loop, antiEntropy::endHandoff);
        lookup = new DirectoryLookup(
                self, directory, registrar, cells, handoffs, view, links, scopes, loop, addresses, limits);
    }

    public RegisteredCells cells() {
        return cells;
    }

    public Registrar registrar() {
        return registrar;
    }

    public DirectoryAntiEntropy antiEntropy() {
        return antiEntropy;
    }

    public DirectoryHandoff handoff() {
        return handoff;
    }

    /** Handles a peer's anti-entropy request. */
    public void compare(PeerLink from, ByteBuf item) {
        if (antiEntropy.compare(from, item)) {
            handoff.replyTo(from.peer());
        }
    }

    public DirectoryLookup lookup() {
        return lookup;
    }
}
