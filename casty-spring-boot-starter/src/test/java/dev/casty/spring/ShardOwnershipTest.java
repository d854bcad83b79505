package dev.casty.spring;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.FreePorts;
import dev.casty.depth.Slow;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.telemetry.Figure;
import dev.casty.testkit.SharedMemoryJournal;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/**
 * A node takes shards only when its application is ready, unless no other node can serve them. The nodes use
 * the LAN timings, so that a pause on a busy machine is not mistaken for a failure.
 */
@Slow
class ShardOwnershipTest {
    private static final int ACTORS = 24;

    private final SharedMemoryJournal shared = new SharedMemoryJournal();
    private final ApplicationContextRunner nodes = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class))
            .withPropertyValues("casty.cluster.enabled=true", "casty.cluster.port=0");

    private static double shardsOf(ActorSystem system) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals("casty.cluster.shards.owned"))
                .mapToDouble(Figure::value)
                .sum();
    }

    private static int count(ActorSystem system) {
        var spec = CounterRef.spec().scope(ClusterScope.replicas(2));
        int sum = 0;
        for (int i = 0; i < ACTORS; i++) {
            sum += system.actor("counter-" + i, spec).ask(new Counter.Add(1), ofMinutes(1));
        }
        return sum;
    }

    static class First {
        @Bean
        Integer sum(ActorSystem system) {
            return count(system);
        }
    }

    static class Joining {
        @Bean
        Integer sum(ActorSystem system) {
            int sum = count(system);
            await().pollInterval(ofMillis(20))
                    .during(ofMillis(1200))
                    .atMost(ofMinutes(1))
                    .failFast(() -> shardsOf(system) > 0)
                    .until(() -> system.health().ready());
            return sum;
        }
    }

    private static void startsWithoutShardsAndThenTakesSome(ApplicationContextRunner node, ActorSystem seed) {
        node.withUserConfiguration(Joining.class)
                .withPropertyValues("casty.cluster.seeds=" + seed.name())
                .run(joined -> {
                    assertThat(joined.getBean("sum")).isEqualTo(2 * ACTORS);
                    var system = joined.getBean(ActorSystem.class);
                    await().atMost(ofMinutes(1)).until(() -> shardsOf(system) > 0);
                    assertThat(count(system)).isEqualTo(3 * ACTORS);
                });
    }

    @Test
    void withASharedJournalOnlyTheFirstNodeOwnsShardsDuringStartup() {
        var node = nodes.withBean(Journal.class, () -> shared);

        node.withUserConfiguration(First.class).run(first -> {
            assertThat(first.getBean("sum")).isEqualTo(ACTORS);
            var system = first.getBean(ActorSystem.class);
            await().atMost(ofMinutes(1)).until(() -> system.health().ready());
            startsWithoutShardsAndThenTakesSome(node, system);
        });
    }

    @Test
    void withReplicasAStartingNodeLeavesShardsToAQuorumOfOthers() {
        int port = FreePorts.reserve();
        var founder = "127.0.0.1:" + port;
        var config = ClusterConfig.lan().founders(founder);
        var node = nodes.withBean(Journal.class, MemoryJournal::new)
                .withPropertyValues("casty.cluster.founders=" + founder);

        try (var first = ClusterSystem.start(
                        config.port(port).journal(new MemoryJournal()).build());
                var second = ClusterSystem.start(config.seeds(founder)
                        .port(0)
                        .journal(new MemoryJournal())
                        .build())) {
            await().atMost(ofMinutes(1))
                    .until(() -> first.health().ready() && second.health().ready());
            assertThat(count(first)).isEqualTo(ACTORS);
            startsWithoutShardsAndThenTakesSome(node, first);
        }
    }
}
