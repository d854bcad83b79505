package dev.casty.benchmarks.carts;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.benchmarks.subject.ActorSystems;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.cluster.ClusterScope;
import org.jspecify.annotations.Nullable;

/** The cart service on Casty. No ref or spec is kept between calls. */
final class CastyCarts implements CartNode {
    private final ActorSystem system;
    private final @Nullable ClusterScope scope;

    CastyCarts(Deployment deployment, int node) throws InterruptedException {
        system = ActorSystems.start(deployment, node);
        scope = switch (deployment.subject()) {
            case CASTY_CLUSTER -> ClusterScope.cluster();
            case CASTY_REPLICAS -> ClusterScope.replicas(deployment.ports().size());
            default -> null;
        };
    }

    @Override
    public long add(CartId cart) {
        if (cart.lookup() == Lookup.BY_NAME) {
            return system.actor(cart.key(), spec(cart)).ask(new NamedCart.Add(1));
        }
        return cart.isCold()
                ? ColdCartRef.of(system, cart.key()).ask(new ColdCart.Add(1))
                : KeyedCartRef.of(system, cart.key()).ask(new KeyedCart.Add(1));
    }

    @Override
    public long count(CartId cart) {
        if (cart.lookup() == Lookup.BY_NAME) {
            return system.actor(cart.key(), spec(cart)).ask(new NamedCart.Count());
        }
        return cart.isCold()
                ? ColdCartRef.of(system, cart.key()).ask(new ColdCart.Count())
                : KeyedCartRef.of(system, cart.key()).ask(new KeyedCart.Count());
    }

    private ActorSpec<NamedCartRef> spec(CartId cart) {
        var spec = NamedCartRef.spec(cart.key());
        if (scope == null) {
            return cart.isCold() ? spec.passivateAfter(CartId.IDLE) : spec;
        }
        return spec.scope(cart.isCold() ? scope.passivateAfter(CartId.IDLE) : scope);
    }
}
