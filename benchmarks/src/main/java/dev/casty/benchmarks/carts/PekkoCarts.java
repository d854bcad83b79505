package dev.casty.benchmarks.carts;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Subject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.japi.function.Function;

/** The cart service on Pekko Cluster Sharding and Persistence JDBC, configured by {@code pekko-carts.conf}. */
final class PekkoCarts implements CartNode {
    private static final EntityTypeKey<PekkoCart.Command> CART = EntityTypeKey.create(PekkoCart.Command.class, "cart");
    private static final EntityTypeKey<PekkoCart.Command> COLD = EntityTypeKey.create(PekkoCart.Command.class, "cold");
    private static final String SCHEMA = "/schema/postgres/postgres-create-schema.sql";
    private static final long POLL_MILLIS = 20;

    private final ClusterSharding sharding;

    PekkoCarts(Deployment deployment, int node) throws InterruptedException {
        var config = config(deployment, node);
        var system = ActorSystem.create(Behaviors.empty(), "carts", config);
        var cold = config.getConfig("cold-carts").withFallback(config.getConfig("pekko.cluster.sharding"));
        sharding = ClusterSharding.get(system);
        Function<EntityContext<PekkoCart.Command>, Behavior<PekkoCart.Command>> cart =
                deployment.subject() == Subject.PEKKO_STATE ? PekkoStateCart::new : PekkoCart::new;
        sharding.init(Entity.of(CART, cart));
        sharding.init(Entity.of(COLD, cart).withSettings(ClusterShardingSettings.fromConfig(cold)));
        while (!Cluster.get(system).selfMember().status().equals(MemberStatus.up())) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static Config config(Deployment deployment, int node) {
        var values = Map.of(
                "url",
                deployment.url(),
                "host",
                Deployment.HOST,
                "port",
                deployment.ports().get(node),
                "seed-port",
                deployment.ports().getFirst(),
                "timeout",
                Deployment.TIMEOUT,
                "max-pause",
                Deployment.MAX_PAUSE,
                "idle",
                CartId.IDLE);
        return ConfigFactory.load(ConfigFactory.parseMap(values)
                .atKey("node")
                .withFallback(ConfigFactory.parseResources("pekko-carts.conf")));
    }

    /** Runs the plugin's own script, but in the connection's schema. */
    static void createTables(String url) throws IOException, SQLException {
        try (var script = Objects.requireNonNull(PekkoCarts.class.getResourceAsStream(SCHEMA), SCHEMA)) {
            var sql = new String(script.readAllBytes(), StandardCharsets.UTF_8);
            Database.execute(url, sql.replace("public.", "").replace(" CONCURRENTLY", ""));
        }
    }

    @Override
    public long add(CartId cart) {
        return ask(cart, 1);
    }

    @Override
    public long count(CartId cart) {
        return ask(cart, 0);
    }

    private long ask(CartId cart, long quantity) {
        return sharding.entityRefFor(cart.isCold() ? COLD : CART, cart.key())
                .<Long>ask(replyTo -> new PekkoCart.Command(quantity, replyTo), Deployment.TIMEOUT)
                .toCompletableFuture()
                .join();
    }
}
