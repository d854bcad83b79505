package dev.casty.cluster.directory;

import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.routing.ActorFactory;
import dev.casty.cluster.routing.Handovers;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;
import dev.casty.runtime.host.HostedSystem;
import dev.casty.spi.Addresses;
import io.netty.buffer.ByteBuf;
import java.util.random.RandomGenerator;

/** Creates and wires one node's components for locating and hosting unreplicated clustered actors. */
public final class DirectoryServices {
    private final RegisteredCells cells;
    private final Registrations registrations;
    private final DirectoryComparisons comparisons;
    private final HomeMoves moves;
    private final HomeSearch search;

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
            ActorFactory factory,
            NamedTargets targets,
            Handovers handovers,
            HostedSystem local,
            Addresses addresses,
            Limits limits,
            ScopeCheck scopes,
            RandomGenerator random,
            int fanout,
            long compareNanos) {
        var directory = new Directory();
        var homes = new Homes(self, view);
        var briefings = new Briefings(view, loop);
        var announcements = new Announcements(self, homes, view, links);
        var gossip = new DirectoryGossip(links, view, loop, random, fanout);
        cells = new RegisteredCells(self, directory, factory, targets, handovers, local);
        registrations = new Registrations(self, loop, directory, view, homes, gossip, announcements, cells, targets);
        comparisons = new DirectoryComparisons(directory, homes, briefings, gossip, links, loop, compareNanos);
        moves = new HomeMoves(directory, homes, briefings, announcements, view, loop, comparisons::endBriefing);
        search = new HomeSearch(
                self, directory, registrations, cells, briefings, view, links, scopes, loop, addresses, limits);
    }

    public RegisteredCells cells() {
        return cells;
    }

    public Registrations registrations() {
        return registrations;
    }

    public DirectoryComparisons comparisons() {
        return comparisons;
    }

    public HomeMoves moves() {
        return moves;
    }

    /** Handles a peer's anti-entropy request. */
    public void compare(PeerLink from, ByteBuf item) {
        if (comparisons.compare(from, item)) {
            moves.appeared(from.peer());
        }
    }

    public HomeSearch search() {
        return search;
    }
}
