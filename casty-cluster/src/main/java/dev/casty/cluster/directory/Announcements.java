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
final class Announcements {
    private final Peer self;
    private final Homes homes;
    private final MembershipView view;
    private final PeerLinks links;
    /** For each local actor, the nodes that send to it. */
    private final Map<String, List<Peer>> askers = new HashMap<>();

    Announcements(Peer self, Homes homes, MembershipView view, PeerLinks links) {
        this.self = self;
        this.homes = homes;
        this.view = view;
        this.links = links;
    }

    /** Records that a node has looked up a local actor and will send to it. */
    void asked(Registration registration, Peer by) {
        var known = askers.getOrDefault(registration.name(), List.of());
        if (!known.contains(by)) {
            var all = new ArrayList<>(known);
            all.removeIf(each -> !view.isLive(each));
            all.add(by);
            askers.put(registration.name(), List.copyOf(all));
        }
    }

    /** Notifies those nodes that the actor is no longer here. */
    void tellAskers(Registration registration) {
        var told = askers.remove(registration.name());
        if (told != null) {
            told.forEach(each -> tell(each, registration));
        }
    }

    void tellHomes(Registration registration) {
        homes.of(registration.name()).forEach(each -> tell(each, registration));
    }

    void tell(Peer peer, Registration registration) {
        if (!peer.equals(self) && view.isLive(peer)) {
            links.to(peer).say(out -> registration.write(out.writeByte(ItemKind.REGISTERED)));
        }
    }
}
