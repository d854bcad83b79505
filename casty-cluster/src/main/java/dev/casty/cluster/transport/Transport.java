package dev.casty.cluster.transport;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * Best-effort delivery of frames between nodes.
 *
 * <p>A frame may be lost, delayed, duplicated or reordered; the session layer adds reliability. Connections are managed
 * automatically and are visible only through {@link Receiver#connected}.
 *
 * <p>Thread-safe, and non-blocking unless a method states otherwise.
 */
public interface Transport extends AutoCloseable {
    /** The maximum size of a frame in bytes. */
    int MAX_FRAME = 256 * 1024;

    /** The version of the wire protocol. A release raises it if it changes what nodes send. */
    int VERSION = 2;

    /** The version that the previous release speaks, which is the only other one that a node supports. */
    int PREVIOUS_VERSION = 2;

    /** Returns the advertised address, with the actual port if port 0 was requested. */
    NodeAddress address();

    /** Returns whether an address refers to this node, under any alias of its host. Blocks for DNS lookups. */
    default boolean isLocal(NodeAddress other) {
        return other.equals(address());
    }

    /** Returns the identity that new connections must match. Open ones stay until {@linkplain #reject rejected}. */
    ClusterIdentity identity();

    /** Starts accepting connections and delivering frames. Call it once, before sending. */
    void start(Peer self, Receiver receiver);

    /**
     * Sends and releases a frame of at most {@link #MAX_FRAME} bytes, connecting if necessary. Returns false if the
     * frame was dropped because its lane is full.
     */
    boolean send(NodeAddress to, Lane lane, ByteBuf frame);

    /** Returns the counters, which stay at zero unless the transport counts. */
    default TransportCounters counters() {
        return new TransportCounters();
    }

    /** Returns the lifetimes of the configured certificates that this node presents. */
    default List<CertificateLifetime> certificates() {
        return List.of();
    }

    /** Closes the connection to a peer that has violated the protocol, and counts the violation. */
    void reject(Peer peer, String reason);

    /** Returns the event loop on which frames are delivered and the node's protocols run. */
    Loop loop();

    /** Closes all connections. Nothing is received afterwards. */
    @Override
    void close();

    /** A callback for incoming frames and connection events. It runs on the {@link #loop} and must not block. */
    interface Receiver {
        /**
         * Called with a frame. The buffer is valid only during the call, unless it is retained.
         *
         * @param from the sender, whose cluster and advertised address were verified in the handshake
         */
        void received(Peer from, Lane lane, ByteBuf frame);

        /** Called for each new connection. Frames sent over an earlier connection may have been lost. */
        void connected(Peer peer);

        /** Called when a connection is refused because nothing is listening at the address. */
        void refused(NodeAddress address);

        /** Called when connecting fails for any other reason. The next send retries. */
        default void connectFailed(NodeAddress address, ConnectFailure failure) {}
    }
}
