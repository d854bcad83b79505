package dev.casty.cluster.sharding;

import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.storage.StorageAnnouncement;
import io.netty.buffer.ByteBuf;

/**
 * A storage's side of the protocol between nodes. The defaults suit a storage that exchanges nothing but announcements.
 * Confined to the event loop.
 */
public interface StoragePeers {
    /**
     * Returns what this node tells a new peer about its storage.
     *
     * @param isNew whether this node has yet to be added to the roster
     */
    StorageAnnouncement announcement(boolean isNew);

    /** Returns whether the sender of an announcement may belong to this cluster, and rejects its connection if not. */
    boolean admit(Peer from, StorageAnnouncement announcement);

    /** Called after the other components have handled an admitted announcement. */
    default void onAnnounced(StorageAnnouncement announcement) {}

    /** Handles an item of a kind that belongs to the storage. */
    default void onItem(int kind, PeerLink from, ByteBuf item) {}

    /** Handles a frame of the control lane if it belongs to the storage, and returns whether it does. */
    default boolean onControlFrame(Peer from, ByteBuf frame) {
        return false;
    }

    /** Called when a peer has become reachable. Its storage ID is 0 until it has announced one. */
    default void onReachable(long storageId) {}

    /** Called when a peer was declared dead, so that messages in flight to it are lost. */
    default void onLinkLost(Peer peer) {}

    /** Called when a peer has handed over all its shards. */
    default void onPeerLeaving(Peer peer) {}

    /** Forgets a peer that will not return. */
    default void forget(Peer peer) {}
}
