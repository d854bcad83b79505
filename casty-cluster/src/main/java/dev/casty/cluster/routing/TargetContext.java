package dev.casty.cluster.routing;

import dev.casty.ActorSystem;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.OutboundMessages;
import dev.casty.cluster.messaging.OutboundReplies;
import dev.casty.cluster.messaging.RemoteBarriers;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.actor.host.HostedSystem;

/**
 * The node's services that all actor proxies share.
 *
 * @param self this node's process
 * @param system the actor system as users see it
 * @param local the local actor system
 * @param loop the node's event loop
 * @param links the links to other processes
 * @param outbound sends messages and asks
 * @param replies sends replies
 * @param barriers sends the barriers that preserve order when an actor moves
 * @param watches implements death watch across nodes
 * @param locator locates clustered actors
 * @param recent retains the targets that are in use
 * @param budget bounds the messages from other nodes that wait in routes
 * @param handoverNanos a time that is sufficient for another node to take over an actor
 */
public record TargetContext(
        Peer self,
        ActorSystem system,
        HostedSystem local,
        Loop loop,
        PeerLinks links,
        OutboundMessages outbound,
        OutboundReplies replies,
        RemoteBarriers barriers,
        RemoteWatches watches,
        ActorLocator locator,
        RecentTargets recent,
        ForwardingBudget budget,
        long handoverNanos) {}
