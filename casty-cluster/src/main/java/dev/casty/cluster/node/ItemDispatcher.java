package dev.casty.cluster.node;

import static dev.casty.cluster.wire.Primitives.readByte;
import static dev.casty.cluster.wire.Primitives.readNumber;

import dev.casty.cluster.directory.DirectoryServices;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.Barriers;
import dev.casty.cluster.messaging.InboundMessages;
import dev.casty.cluster.messaging.InboundReplies;
import dev.casty.cluster.messaging.LocalActors;
import dev.casty.cluster.replicas.ReplicationServices;
import dev.casty.cluster.routing.DeadlockDetector;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.RemoteWatches;
import dev.casty.cluster.wire.MalformedException;
import io.netty.buffer.ByteBuf;

/** Dispatches each message from another node to the component that handles its kind. Runs on the event loop. */
record ItemDispatcher(
        LocalActors actors,
        InboundMessages messages,
        InboundReplies replies,
        Barriers barriers,
        RemoteWatches watches,
        DeadlockDetector deadlocks,
        NamedTargets targets,
        DirectoryServices directory,
        ReplicationServices replication,
        Inquiries inquiries) {
    void received(PeerLink from, ByteBuf item) {
        int kind = readByte(item);
        switch (kind) {
            case ItemKind.TELL -> messages.tell(from, item);
            case ItemKind.ASK -> messages.ask(from, item);
            case ItemKind.REPLY -> replies.reply(from, item);
            case ItemKind.FAILURE -> replies.failure(from, item);
            case ItemKind.TO_ASKER -> replies.toAsker(from, item);
            case ItemKind.FAIL_ASKER -> replies.failAsker(item);
            case ItemKind.STOP -> actors.stop(ActorAddress.read(item));
            case ItemKind.WATCH -> watch(from, readNumber(item), ActorAddress.read(item));
            case ItemKind.UNWATCH ->
                watches.unwatched(from, readNumber(item), actors.findWatched(ActorAddress.read(item)));
            case ItemKind.STOPPED -> watches.stopped(from, readNumber(item));
            case ItemKind.LOCATE -> directory.search().locate(from, item);
            case ItemKind.LOCATED -> directory.search().located(from, item);
            case ItemKind.REGISTERED -> directory.registrations().hear(from, item);
            case ItemKind.NOT_HERE -> targets.notHere(from, item);
            case ItemKind.STORE -> replication.network().announced(from, item);
            case ItemKind.REPLICATION -> replication.network().replication(from, item);
            case ItemKind.ACTIVATE -> replication.search().activate(from, item);
            case ItemKind.ACTIVATED -> replication.search().activated(from, item);
            case ItemKind.VERSION -> replication.network().version(from, item);
            case ItemKind.OTHER_SCOPE -> replication.scopes().asked(from, item);
            case ItemKind.IN_OTHER_SCOPE -> replication.scopes().answered(from, item);
            case ItemKind.LEAVING -> replication.leaving(from);
            case ItemKind.TAKE -> replication.network().take(item);
            case ItemKind.BARRIER ->
                messages.barrier(barriers.arrived(from, readNumber(item)), ActorAddress.read(item));
            case ItemKind.REACHED -> barriers.reached(from, item);
            case ItemKind.PROBE -> deadlocks.probed(item);
            case ItemKind.HOLD -> from.backpressure().hold(ActorAddress.read(item));
            case ItemKind.GO_ON -> from.backpressure().goOn(ActorAddress.read(item));
            case ItemKind.MAY_GO_ON -> messages.mayGoOn(from, ActorAddress.read(item));
            case ItemKind.COMPARE -> directory.compare(from, item);
            case ItemKind.COMPARED -> directory.comparisons().compared(from, item);
            case ItemKind.INQUIRE -> inquiries.asked(from, item);
            case ItemKind.INQUIRY_ANSWERED -> inquiries.answered(item);
            default -> throw new MalformedException("unknown item kind " + kind);
        }
    }

    private void watch(PeerLink from, long number, ActorAddress address) {
        var asleep = address instanceof ActorAddress.Named named
                ? replication.actors().asleep(named.name())
                : null;
        watches.watched(from, number, actors.findWatched(address), asleep);
    }
}
