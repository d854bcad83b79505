package dev.casty.cluster.messaging;

import dev.casty.cluster.quorum.ReplicatedName;

/** Converts the cluster-wide name by which the network addresses an actor to the actor's path. */
public final class NamedPaths {
    /** The path prefix that is reserved for clustered actors without replicas. */
    public static final String PREFIX = "cluster:/";

    private NamedPaths() {}

    public static String of(String name) {
        return ReplicatedName.isKey(name) ? name : PREFIX + name;
    }
}
