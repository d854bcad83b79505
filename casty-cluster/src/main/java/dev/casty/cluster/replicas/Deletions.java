package dev.casty.cluster.replicas;

import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;

/**
 * Tells all other nodes that an actor of this one is deleted. A node that knows where an actor is sends no spec when it is spawned there, so without this word the next
 * actor of the name would not begin. The word goes out before the deletion is written, and so before the reply of the handler.
 */
record Deletions(Loop loop, PeerLinks links, MembershipView view) {
    /** The actor of this key deletes its state. Any thread. */
    void announce(String key) {
        if (!ReplicaName.parse(key).isChild()) {
            loop.execute(() -> view.others().forEach(each -> NamedTargets.sayNowhere(links.to(each), key)));
        }
    }
}
