package dev.casty.cluster.messaging;

import dev.casty.cluster.shard.ShardedName;

/** Converts the cluster-wide name by which the network addresses an actor to the actor's path. */
public final class NamedPaths {
    /** The path prefix that is reserved for clustered actors without a shard. */
    public static final String PREFIX = "cluster:/";

    private NamedPaths() {}

    public static String of(String name) {
        return ShardedName.isKey(name) ? name : PREFIX + name;
    }
}
