package dev.casty.cluster.node;

import dev.casty.ActorSpec;
import dev.casty.Health.Reason;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.replicated.ReplicatedStorage;
import dev.casty.cluster.replicated.keys.KeyedScopeMonitor;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.runtime.durable.spec.TypeIndex;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the {@link KeyedScopeMonitor} on a node that has replicas and durable keyed classes. Thread-safe. */
final class KeyedScopeCheck {
    private static final int PERIODS_BETWEEN_CHECKS = 5;
    private static final int MAX_PERIODS_TO_SETTLE = 5;

    private final NodeComponents wiring;
    private final @Nullable KeyedScopeMonitor monitor;

    KeyedScopeCheck(
            NodeComponents wiring,
            ClusterScope configured,
            ClusterScope effective,
            TypeIndex types,
            ClusterKeyedActors keyed) {
        this.wiring = wiring;
        var keys = types.keys().stream().filter(each -> each.type().durable()).toList();
        var cluster = new KeyedScopeMonitor.Cluster(
                wiring.self,
                wiring.view::members,
                wiring.match,
                wiring.sharding.network()::announce,
                () -> Instant.ofEpochMilli(wiring.local.wallMillis()));
        monitor = ReplicatedStorage.of(wiring.sharding)
                .filter(_ -> !keys.isEmpty())
                .map(each -> new KeyedScopeMonitor(
                        nameOf(configured), nameOf(effective), keys, keyed::isInUse, each.census(), cluster))
                .orElse(null);
    }

    private static ShardedName nameOf(ClusterScope scope) {
        return new ShardedName(scope.consistency(), scope.replicas(), "");
    }

    void start() {
        if (monitor != null) {
            monitor.start(PERIODS_BETWEEN_CHECKS * wiring.periodNanos());
        }
    }

    /** Blocks briefly until the first result is known, so that a rollout doesn't see a misconfigured node as ready. */
    void awaitResult() {
        if (monitor != null) {
            wiring.await(MAX_PERIODS_TO_SETTLE * wiring.periodNanos(), monitor::isSettled);
        }
    }

    void onSpawn(ActorSpec<?> spec) {
        var key = spec.type().key();
        if (monitor != null && key != null && spec.scope() instanceof ClusterScope scope) {
            monitor.onSpawn(key, nameOf(scope));
        }
    }

    List<Reason> reasons() {
        return monitor == null ? List.of() : monitor.reasons();
    }
}
