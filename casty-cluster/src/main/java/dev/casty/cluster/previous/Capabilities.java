package dev.casty.cluster.previous;

import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.HashSet;
import java.util.List;

/**
 * The features that a node of the previous release uses with a peer only if the peer announces them. Every node
 * announces all of them.
 */
public final class Capabilities {
    /** The flags of a storage announcement for scope queries (1), changes of the founders (2) and inspection (16). */
    public static final int STORAGE_FLAGS = 1 | 2 | 16;

    private static final List<String> NAMES = List.of(
            "scope-queries",
            "inspection",
            "key-queries",
            "admin",
            "calls-and-events",
            "lost-commits",
            "delivery-terms",
            "shard-routes",
            "moved-watches",
            "transactions",
            "collection-edits",
            "pending-spawns",
            "fragments",
            "read-only-messages",
            "balanced-placement",
            "backup",
            "scope-summaries",
            "stop-notices",
            "roles");

    private static final int PROTOCOL = 2;
    private static final int MAX_NAMES = 1024;
    private static final int MAX_NAME_BYTES = 64;

    private Capabilities() {}

    /** Writes the number of names as a varint, and the names as strings. */
    public static void write(ByteBuf out) {
        Primitives.writeVarint(out, NAMES.size());
        NAMES.forEach(each -> Primitives.writeString(out, each));
    }

    /**
     * Reads a peer's names, and returns whether any are missing. That is the only difference between the previous
     * release and the unsupported ones that speak the same protocol. A peer with a higher number needs no names.
     */
    public static boolean readAreIncomplete(ByteBuf in, int protocol) {
        var names = new HashSet<String>();
        for (int left = Primitives.readVarint(in, MAX_NAMES); left > 0; left--) {
            names.add(Primitives.readString(in, MAX_NAME_BYTES));
        }
        return protocol == PROTOCOL && !names.containsAll(NAMES);
    }

    /**
     * Returns whether an introduction follows the last field of a storage announcement. The previous release sends it
     * there, and not in an item of its own, while it has no connection to the peer.
     */
    public static boolean follow(ByteBuf restOfAnnouncement) {
        return restOfAnnouncement.isReadable();
    }
}
