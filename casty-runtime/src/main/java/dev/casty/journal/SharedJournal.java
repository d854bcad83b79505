package dev.casty.journal;

import dev.casty.runtime.durable.layout.Layout;
import java.net.InetAddress;
import java.util.Optional;

/**
 * A journal that all nodes of a cluster use concurrently, such as a database. A durable clustered actor is then not
 * bound to any node.
 *
 * <p>A paused node may not have noticed that another node has taken over. The journal rejects such a node's writes with
 * fencing tokens; see {@link OpenSharedJournal#fence}.
 *
 * @since 0.1.0
 */
public interface SharedJournal extends Journal {
    /**
     * Opens the journal for one node, which is responsible for closing it. Other nodes may have it open at the same
     * time. Blocks while the journal is read.
     *
     * @throws JournalException if the journal is unreachable or unreadable, or a system has {@linkplain #open opened}
     *     it exclusively
     */
    OpenSharedJournal openShared();

    /**
     * Returns the local address through which this process reaches the storage. A node that binds to all addresses
     * advertises it, unless it has an {@code advertisedHost}. May block.
     *
     * @return nothing if the address is unknown, which is the default
     * @throws JournalException if the storage is unreachable
     */
    default Optional<InetAddress> localAddress() {
        return Optional.empty();
    }

    /**
     * Returns whether a single process and a cluster can continue from each other's states in this journal. Otherwise,
     * which is the default, an actor refuses to start if the other mode has written its state. It requires that:
     *
     * <ul>
     *   <li>{@link OpenSharedJournal#due(java.util.Set, long, long, int)} also finds the keys that were written without
     *       a claim, by their {@link #rangeOf};
     *   <li>after {@link #open}, {@link OpenJournal#due} also finds the keys that were written with a claim;
     *   <li>a process that has opened the journal and the nodes that share it never write at the same time.
     * </ul>
     */
    default boolean supportsBothModes() {
        return false;
    }

    /**
     * Returns the {@linkplain Claim#range range} to which a cluster assigns an actor's key, whichever mode has written
     * it. The result is the same in every version of Casty.
     *
     * @return -1 if the key is not that of an actor
     */
    static int rangeOf(String key) {
        return Layout.rangeOf(key);
    }
}
