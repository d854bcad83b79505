package dev.casty.cluster.node;

import static dev.casty.cluster.wire.Primitives.readByte;
import static dev.casty.cluster.wire.Primitives.readVarint;

import dev.casty.cluster.directory.DirectoryServices;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.messaging.Addressing;
import dev.casty.cluster.messaging.InboundMessages;
import dev.casty.cluster.messaging.InboundReplies;
import dev.casty.cluster.messaging.LocalActorLookup;
import dev.casty.cluster.messaging.RemoteBarriers;
import dev.casty.cluster.routing.DistributedDeadlockDetector;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.PendingSpawns;
import dev.casty.cluster.routing.RemoteWatches;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.sharding.ShardServices;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** Dispatches each message from another node to the component that handles its kind. Runs on the event loop. */
record ItemDispatcher(
        LocalActorLookup actors,
        InboundMessages messages,
        InboundReplies replies,
        RemoteBarriers barriers,
        RemoteWatches watches,
        DistributedDeadlockDetector deadlocks,
        NamedTargets targets,
        DirectoryServices directory,
        ShardServices sharding,
        PeerLinks links) {
    void received(PeerLink from, ByteBuf item) {
        int kind = readByte(item);
        switch (kind) {
            case ItemKind.TELL -> messages.tell(from, Addressing.LOCATED, item);
            case ItemKind.ASK -> messages.ask(from, Addressing.LOCATED, item);
            case ItemKind.KEYED_TELL -> messages.tell(from, Addressing.BY_KEY, item);
            case ItemKind.KEYED_ASK -> messages.ask(from, Addressing.BY_KEY, item);
            case ItemKind.REPLY -> replies.reply(from, item);
            case ItemKind.FAILURE -> replies.failure(from, item);
            case ItemKind.TO_ASKER -> replies.toAsker(from, item);
            case ItemKind.FAIL_ASKER -> replies.failAsker(item);
            case ItemKind.STOP -> stop(from, ActorAddress.read(item));
            case ItemKind.WATCH, ItemKind.MOVED_WATCH -> watch(from, item, kind == ItemKind.MOVED_WATCH);
            case ItemKind.UNWATCH ->
                watches.onUnwatch(from, readVarint(item), actors.findWatched(ActorAddress.read(item)));
            case ItemKind.STOPPED -> watches.stopped(from, readVarint(item));
            case ItemKind.LOCATE -> directory.lookup().locate(from, item);
            case ItemKind.LOCATED -> directory.lookup().located(from, item);
            case ItemKind.REGISTERED -> directory.registrar().onRegistration(from, item);
            case ItemKind.NOT_HERE -> targets.onNotHere(from, item);
            case ItemKind.INTRODUCTION -> links.introductions().onIntroduction(from.peer(), item);
            case ItemKind.STORE -> {
                sharding.network().onAnnouncement(from, item);
                sharding.scopes().exchangeWith(from.peer());
            }
            case ItemKind.REPLICATION, ItemKind.VERSION ->
                sharding.storage().peers().onItem(kind, from, item);
            case ItemKind.FRAGMENT ->
                from.bulk().onFragment(item, whole -> sharding.storage().peers().onItem(readByte(whole), from, whole));
            case ItemKind.ACTIVATE -> sharding.locator().activate(from, item);
            case ItemKind.ACTIVATED -> sharding.locator().onActivationResponse(from, item);
            case ItemKind.LEAVING -> {
                sharding.onPeerLeaving(from);
                watches.onPeerLeaving(from);
            }
            case ItemKind.TAKE -> sharding.network().onTakeRequest(item);
            case ItemKind.BARRIER ->
                messages.barrier(from, barriers.arrived(from, readVarint(item)), ActorAddress.read(item));
            case ItemKind.SHARD_BARRIER -> messages.shardBarrier(from, barriers.arrived(from, readVarint(item)), item);
            case ItemKind.REACHED -> barriers.reached(from, item);
            case ItemKind.PROBE -> deadlocks.onProbe(item);
            case ItemKind.PAUSE -> from.backpressure().pause(ActorAddress.read(item));
            case ItemKind.RESUME -> from.backpressure().resume(ActorAddress.read(item));
            case ItemKind.RESUME_QUERY -> messages.onResumeQuery(from, ActorAddress.read(item));
            case ItemKind.COMPARE -> directory.compare(from, item);
            case ItemKind.COMPARED -> directory.antiEntropy().compared(from, item);
            case ItemKind.REQUEST -> links.requests().onRequest(from, item);
            case ItemKind.RESPONSE -> links.requests().onResponse(from, item);
            default -> throw new MalformedException("unknown item kind " + kind);
        }
    }

    private void stop(PeerLink from, ActorAddress address) {
        var moved = address instanceof ActorAddress.Named named && actors.find(address) == null
                ? sharding.actors().movedTarget(named.name())
                : null;
        if (moved == null) {
            actors.stop(address);
        } else {
            moved.forwardStop(from);
        }
    }

    private void watch(PeerLink from, ByteBuf item, boolean hasMoved) {
        long watchId = readVarint(item);
        var address = ActorAddress.read(item);
        var watcher = item.isReadable() ? Primitives.readString(item, ActorAddress.MAX_NAME_BYTES) : "";
        watches.expect(from, watchId);
        Runnable place = () ->
                watches.onWatch(from, watchId, watcher, actors.findWatched(address), watchedTarget(address), hasMoved);
        if (address instanceof ActorAddress.Named named && ShardedName.isKey(named.name())) {
            // The watch may have overtaken a spawn from a third node, and must not report the stop before that.
            PendingSpawns.await(targets, named.name(), () -> watchedTarget(address) == null, place);
        } else {
            place.run();
        }
    }

    private @Nullable NamedTarget watchedTarget(ActorAddress address) {
        return address instanceof ActorAddress.Named named ? sharding.actors().watchedTarget(named.name()) : null;
    }
}
