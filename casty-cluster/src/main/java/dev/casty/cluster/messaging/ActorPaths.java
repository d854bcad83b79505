package dev.casty.cluster.messaging;

import dev.casty.cluster.shard.ShardedName;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.spi.ActorType;
import dev.casty.spi.KeyType;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts between the names and the paths of clustered actors. */
public final class ActorPaths {
    /** The path prefix that is reserved for clustered actors without a shard. */
    private static final String PREFIX = "cluster:/";

    private ActorPaths() {}

    public static String pathOf(String name) {
        return ShardedName.isKey(name) ? name : PREFIX + name;
    }

    /** Returns the cluster-wide name for a path, or null if the path is not that of a top-level clustered actor. */
    public static @Nullable String nameOfPath(String path) {
        if (ShardedName.isKey(path)) {
            return path.indexOf('/', path.indexOf('/') + 1) < 0 ? path : null;
        }
        return path.startsWith(PREFIX) && path.indexOf('/', PREFIX.length()) < 0
                ? path.substring(PREFIX.length())
                : null;
    }

    /**
     * Splits a path under an unsharded clustered actor into its names, from the top down. Returns an empty list for
     * other paths.
     */
    public static List<String> namesOfPath(String path) {
        return path.startsWith(PREFIX) ? List.of(path.substring(PREFIX.length()).split("/", -1)) : List.of();
    }

    /** Returns the name that the user gave the actor, without the scope prefix. */
    public static String withoutScope(String path) {
        if (ShardedName.isKey(path)) {
            return ShardedName.parse(path).userName();
        }
        var name = nameOfPath(path);
        return name != null ? name : path.startsWith("/") ? path.substring(1) : path;
    }

    /** Returns whether the path belongs to a clustered actor or one of its descendants. */
    public static boolean isClusterPath(String path) {
        return ShardedName.isKey(path) || path.startsWith(PREFIX);
    }

    /** Returns whether an actor has a cluster-wide name. */
    public static boolean isClustered(HostedActor cell) {
        return nameOfPath(cell.path()) != null;
    }

    /** Returns the cluster-wide name of an actor, which must have one. */
    public static String nameOf(HostedActor cell) {
        return Objects.requireNonNull(nameOfPath(cell.path()), cell.path());
    }

    /** Returns whether a cluster-wide name is that of a key. A durable keyed actor is never bound to one node. */
    public static boolean isKeyed(String name, ActorType<?, ?> type) {
        if (type.key() == null || ShardedName.isKey(name) != type.durable()) {
            return false;
        }
        return KeyType.isKey(type, type.durable() ? ShardedName.parse(name).name() : name);
    }
}
