package dev.casty.cluster.sharding;

import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.runtime.storage.StableHash;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A kind of name in one scope. The kind is the text before the first hyphen, so all actors of a keyed class have the
 * same one. Unlike the class, it is known without reading a state. Nodes exchange both numbers, so the way in which they
 * are computed must never change.
 *
 * @param kind the hash of the kind
 * @param scope a mask with the scope's bit
 */
record ScopedKind(int kind, long scope) {
    private static final int LOCAL_BIT = 0;
    private static final int CLUSTER_BIT = 1;

    /** Each consistency level has two bits for each number of replicas, the second one for singletons. */
    private static final int BITS_PER_LEVEL = 16;

    /** Returns null unless the text is the path of a top-level actor. */
    static @Nullable ScopedKind of(String path) {
        int bit;
        String name;
        if (ShardedName.isKey(path)) {
            var sharded = ShardedName.parse(path);
            bit = bitOf(sharded);
            name = sharded.userName();
        } else if (path.startsWith("/") || ActorPaths.isClusterPath(path)) {
            bit = path.startsWith("/") ? LOCAL_BIT : CLUSTER_BIT;
            name = path.substring(path.indexOf('/') + 1);
        } else {
            return null;
        }
        return name.indexOf('/') >= 0 ? null : new ScopedKind((int) StableHash.of(kindOf(name)), 1L << bit);
    }

    private static int bitOf(ShardedName name) {
        int level = switch (name.consistency()) {
            case ONE -> 1;
            case QUORUM -> 2;
            case ALL -> 3;
        };
        return level * BITS_PER_LEVEL + 2 * name.replicas() + (name.isSingleton() ? 1 : 0);
    }

    /** Names without a hyphen, and those that start with a number or a UUID, share one kind, because they can be many. */
    private static String kindOf(String name) {
        int hyphen = name.indexOf('-');
        for (int i = 0; i < hyphen; i++) {
            if (!HexFormat.isHexDigit(name.charAt(i))) {
                return name.substring(0, hyphen);
            }
        }
        return "";
    }
}
