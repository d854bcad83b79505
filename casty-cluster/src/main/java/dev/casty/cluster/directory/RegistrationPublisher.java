package dev.casty.cluster.directory;

import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.view.MembershipView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends the registration of an unbound actor to the nodes that need it: its home nodes and, once the actor leaves this
 * node, the nodes that looked it up. Confined to the event loop.
 */
final class RegistrationPublisher {
    private final Peer self;
    private final HomeNodes homes;
    private final MembershipView view;
    private final PeerLinks links;
    /** For each local actor, the nodes that send to it. */
    private final Map<String, List<Peer>> subscribers = new HashMap<>();

    RegistrationPublisher(Peer self, HomeNodes homes, MembershipView view, PeerLinks links) {
        this.self = self;
        this.homes = homes;
        this.view = view;
        this.links = links;
    }

    /** Records that a node has looked up a local actor and will send to it. */
    void subscribe(Registration registration, Peer by) {
        var known = subscribers.getOrDefault(registration.name(), List.of());
        if (!known.contains(by)) {
            var all = new ArrayList<>(known);
            all.removeIf(each -> !view.isLive(each));
            all.add(by);
            subscribers.put(registration.name(), List.copyOf(all));
        }
    }

    /** Notifies those nodes that the actor is no longer here. */
    void notifySubscribers(Registration registration) {
        var peers = subscribers.remove(registration.name());
        if (peers != null) {
            peers.forEach(each -> sendTo(each, registration));
        }
    }

    void notifyHomes(Registration registration) {
        homes.of(registration.name()).forEach(each -> sendTo(each, registration));
    }

    void sendTo(Peer peer, Registration registration) {
        if (!peer.equals(self) && view.isLive(peer)) {
            links.to(peer).send(out -> registration.write(out.writeByte(ItemKind.REGISTERED)));
        }
    }
}
