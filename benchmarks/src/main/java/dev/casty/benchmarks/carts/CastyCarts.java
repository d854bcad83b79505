package dev.casty.benchmarks.carts;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.FileJournal;
import dev.casty.postgres.PostgresJournal;
import org.jspecify.annotations.Nullable;

/** The cart service on Casty. No ref or spec is kept between calls. */
final class CastyCarts implements CartNode {
    private static final long POLL_MILLIS = 20;

    private final ActorSystem system;
    private final @Nullable ClusterScope scope;

    private CastyCarts(ActorSystem system, @Nullable ClusterScope scope) {
        this.system = system;
        this.scope = scope;
    }

    static CastyCarts local(String url) {
        var builder = ActorSystem.builder().journal(PostgresJournal.at(url)).askTimeout(TIMEOUT);
        return new CastyCarts(builder.build(), null);
    }

    static CastyCarts withSharedJournal(Deployment deployment, int node) throws InterruptedException {
        var config = ClusterConfig.lan().journal(PostgresJournal.at(deployment.url()));
        return new CastyCarts(join(config, deployment, node), ClusterScope.cluster());
    }

    static CastyCarts withReplicas(Deployment deployment, int node) throws InterruptedException {
        var all = deployment.ports().stream()
                .map(port -> Deployment.HOST + ":" + port)
                .toArray(String[]::new);
        var journal = FileJournal.at(deployment.folder().resolve("node-" + node));
        var config = ClusterConfig.lan().seeds(all).founders(all).journal(journal);
        return new CastyCarts(join(config, deployment, node), ClusterScope.replicas(all.length));
    }

    private static ClusterSystem join(ClusterConfig.Builder config, Deployment deployment, int node)
            throws InterruptedException {
        var system = ClusterSystem.start(config.bindHost(Deployment.HOST)
                .port(deployment.ports().get(node))
                .askTimeout(TIMEOUT)
                .joinTimeout(TIMEOUT.multipliedBy(2))
                .lease(MAX_PAUSE)
                .quorumTimeout(MAX_PAUSE)
                .build());
        while (system.members().size() < deployment.ports().size()
                || !system.health().ready()) {
            Thread.sleep(POLL_MILLIS);
        }
        return system;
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
