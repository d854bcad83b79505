package dev.casty.testkit;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.cluster.ClusterScope;
import dev.casty.runtime.actor.host.ScopedSpecAdapter;

/**
 * Lets a {@link Simulation} run cluster-scoped specs as local actors. It rejects the specs that every cluster would
 * reject, so that a unit test doesn't pass with a spec that fails in production.
 */
final class SingleNodeScopes implements ScopedSpecAdapter {
    private static final int MAX_REPLICAS = 7;

    @Override
    public <R extends ActorRef> ActorSpec<R> toLocal(ActorSpec<R> spec, boolean isNamed) {
        if (spec.scope() == null) {
            return spec;
        }
        var actor = spec.type().name();
        if (!(spec.scope() instanceof ClusterScope scope)) {
            throw new IllegalArgumentException(
                    "the scope of " + actor + " must be a ClusterScope, but was " + spec.scope());
        }
        if (!isNamed) {
            throw new IllegalArgumentException(
                    "a clustered actor must have a name: spawn " + actor + " with actor(name, spec)");
        }
        if (scope.replicas() > MAX_REPLICAS) {
            throw new IllegalArgumentException(
                    actor + " must have at most " + MAX_REPLICAS + " replicas, but has " + scope.replicas());
        }
        if (scope.replicas() > 1 && !scope.isSingleton() && !spec.durable()) {
            throw new IllegalArgumentException(actor + " must be @Durable to have " + scope.replicas() + " replicas");
        }
        if (scope.isSingleton() && spec.passivateAfter().isPresent()) {
            throw new IllegalArgumentException(
                    actor + " is a singleton, which can't be passivated: remove passivateAfter from its spec");
        }
        return scope.passivateAfter().map(spec::passivateAfter).orElse(spec);
    }
}
