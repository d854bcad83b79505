package dev.casty.cluster.routing;

import dev.casty.ActorSystem;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.messaging.MessageTables;
import dev.casty.cluster.messaging.OutboundMessages;
import dev.casty.cluster.messaging.OutboundReplies;
import dev.casty.cluster.messaging.RemoteBarriers;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.spi.Addresses;

/**
 * The node's services that actor proxies, locators and hosts share.
 *
 * @param self this node's process
 * @param system the actor system as users see it
 * @param local the local actor system
 * @param loop the node's event loop
 * @param links the links to other processes
 * @param tables the codecs and wire ids of messages
 * @param addresses the codec of refs in messages
 * @param limits the maximum sizes of messages
 * @param outbound sends messages and asks
 * @param replies sends replies
 * @param barriers sends the barriers that preserve order when an actor moves
 * @param handovers keeps new messages behind those that an arriving actor has yet to receive
 * @param watches implements death watch across nodes
 * @param locator locates clustered actors
 * @param recent retains the targets that are in use
 * @param reactivations activates actors again after an outage
 * @param budget bounds the messages from other nodes that wait in routes
 * @param handoverNanos a time that is sufficient for another node to take over an actor
 */
public record TargetContext(
        Peer self,
        ActorSystem system,
        HostedSystem local,
        Loop loop,
        PeerLinks links,
        MessageTables tables,
        Addresses addresses,
        MessageLimits limits,
        OutboundMessages outbound,
        OutboundReplies replies,
        RemoteBarriers barriers,
        HandoverOrdering handovers,
        RemoteWatches watches,
        ActorLocator locator,
        RecentTargets recent,
        PendingReactivations reactivations,
        ForwardingBudget budget,
        long handoverNanos) {}
