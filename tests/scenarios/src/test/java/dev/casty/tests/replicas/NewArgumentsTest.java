package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSpec;
import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Seeds;
import dev.casty.spi.Arguments;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A replicated actor whose constructor had different parameters in the application version that created it. */
class NewArgumentsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration MOMENT = Duration.ofSeconds(1);
    private static final ClusterScope SCOPE = ClusterScope.replicas(2);
    private static final int SEEDS = 20;

    /** The spec as the former version stored it. Only a node that holds this spec object can instantiate the actor. */
    private static final ActorSpec<JarRef> FORMER = ActorSpec.of(JarDispatch.TYPE, Jar::new, out -> {
                Arguments.begin(out, "int size", 1);
                out.packInt(3);
                out.leave();
            })
            .scope(SCOPE);

    /** Returns the name of a stopped jar with five coins. */
    private static String formerJar(ClusterSimulation cluster) {
        for (int number = 0; ; number++) {
            var name = "jar-" + number;
            var jar = cluster.node(0).actor(name, FORMER);
            try {
                jar.ask(new Jar.Put(5), TIMEOUT);
            } catch (AskException elsewhere) {
                continue;
            }
            cluster.node(0).stop(jar);
            cluster.advance(MOMENT);
            return name;
        }
    }

    @Test
    void afterARespawnAnyNodeCanActivateIt() {
        ClusterSimulation.run(1, 2, cluster -> {
            var name = formerJar(cluster);
            var jar = cluster.node(1).actor(name, JarRef.spec().scope(SCOPE));
            for (int coins = 6; coins < 9; coins++) {
                assertThat(jar.ask(new Jar.Put(1), TIMEOUT)).isEqualTo(coins);
                cluster.node(1).stop(jar);
                cluster.advance(MOMENT);
            }
        });
    }

    @Test
    void aSpawnIsNotRejectedBecauseOfAConcurrentAskWithTheOldSpec() {
        Seeds.forEach(SEEDS, seed -> {
            ClusterSimulation.run(seed, 3, cluster -> {
                var name = formerJar(cluster);
                var known = cluster.node(2).actor(name, FORMER);
                var unaware = known.askAsync(new Jar.Put(1), TIMEOUT); // is rejected, or arrives later
                var jar = cluster.node(1).actor(name, JarRef.spec().scope(SCOPE));
                assertThat(jar.ask(new Jar.Put(1), TIMEOUT)).isGreaterThan(5);
                assertThat(unaware).isNotCancelled();
            });
        });
    }
}
