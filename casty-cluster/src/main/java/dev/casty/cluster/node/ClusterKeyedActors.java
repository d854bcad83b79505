package dev.casty.cluster.node;

import dev.casty.ActorSpec;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.readmodel.keys.StoredKeys;
import dev.casty.spi.KeyType;
import dev.casty.spi.KeyedSystem;
import dev.casty.spi.Target;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The keyed actors of a cluster, as seen from one node. They are ordinary clustered actors, whose spec is derived
 * from the name whenever a message finds no actor. Thread-safe.
 */
final class ClusterKeyedActors implements KeyedSystem {

    private final NodeComponents wiring;
    private final ScopeValidator validator;
    private final ClusterScope durableScope;
    private final Platform platform;

    /** The text that precedes the names of a class throughout the cluster, once its scope has been validated. */
    private final Map<KeyType<?>, String> scopes = new ConcurrentHashMap<>();

    ClusterKeyedActors(NodeComponents wiring, ScopeValidator validator, ClusterScope durableScope, Platform platform) {
        this.wiring = wiring;
        this.validator = validator;
        this.durableScope = durableScope;
        this.platform = platform;
    }

    @Override
    public Target keyedTarget(KeyType<?> key, String name) {
        var scope = scopes.get(key);
        if (scope == null) {
            scope = key.type().durable() ? storageScope(key).key() : "";
            if (wiring.hosts(key.type())) {
                wiring.local.checkSpec(ActorPaths.pathOf(scope + name), key.spec(name));
            }
            scopes.put(key, scope);
        }
        return wiring.targets.keyedTarget(scope.concat(name), key.type());
    }

    /** Whether the application on this node has addressed an actor of this class by its key. */
    boolean isInUse(KeyType<?> key) {
        return scopes.containsKey(key);
    }

    /** Returns the identity of a durable actor with an empty name. */
    private ShardedName storageScope(KeyType<?> key) {
        if (wiring.mode.sharesJournal()) {
            return ShardedName.ofShared("");
        }
        // The scope doesn't depend on the constructor arguments, and a listing has none.
        var spec = ActorSpec.of(key.type(), () -> {
            throw new AssertionError("this spec is only validated");
        });
        var scope = (ClusterScope) Objects.requireNonNull(
                validator.validate(key.prefix(), spec.scope(durableScope)).scope());
        return new ShardedName(scope.consistency(), scope.replicas(), "");
    }

    @Override
    public boolean hasState(KeyType<?> key, String name) {
        return stored(key).hasState(name);
    }

    @Override
    public Stream<String> namesWithState(KeyType<?> key) {
        return stored(key).names();
    }

    private StoredKeys stored(KeyType<?> key) {
        return wiring.sharding.storage().storedKeys(key, storageScope(key), platform);
    }
}
