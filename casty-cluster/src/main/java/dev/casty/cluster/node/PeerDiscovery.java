package dev.casty.cluster.node;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Lane;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * How a node finds peers other than its seeds, and which of them it admits. This depends on its storage mode; the
 * defaults find none and admit all. Confined to the event loop unless stated otherwise.
 */
interface PeerDiscovery {
    PeerDiscovery SEEDS_ONLY = new PeerDiscovery() {};

    /** Finds the addresses that the coordination store lists. Called before the node starts. */
    default void findListed(Consumer<List<NodeAddress>> found) {
        found.accept(List.of());
    }

    /** Returns the listed addresses that must not be contacted as seeds, because they are unverified. Thread-safe. */
    default List<NodeAddress> unverified() {
        return List.of();
    }

    /** Returns whether an unverified address is a leftover in the address book. Thread-safe. */
    default boolean isStale(NodeAddress address) {
        return false;
    }

    /** Returns whether a frame may be processed now. */
    default boolean admits(Peer from, Lane lane, ByteBuf frame) {
        return true;
    }

    /** Returns why this node must not use its journal, if that belongs to another cluster. Thread-safe. */
    default Optional<String> foreignJournal() {
        return Optional.empty();
    }

    /** Runs a task once this node may write to the coordination store. */
    default void whenPermitted(Runnable task) {
        task.run();
    }

    /** Starts the periodic search for peers. */
    default void start() {}
}
