package dev.casty.tests.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keyed actors that aren't durable move to another node with their next message. */
class KeyedFailoverTest {

    private static final int KEYS = 6;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refsKeepWorkingWhenANodeLeavesOrIsKilledUnderLoad(boolean isKilled) {
        Seeds.forEach(
                Depth.of(1, 5, 200),
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    IntStream.range(0, 3).forEach(node -> cluster.provide(node, Starts.class, new Starts()));
                    var tallies = IntStream.range(0, KEYS)
                            .mapToObj(key -> TallyRef.of(cluster.node(0), key))
                            .toList();
                    tallies.forEach(each -> each.ask(new Tally.Next()));

                    if (isKilled) {
                        cluster.kill(1);
                    } else {
                        var unused = cluster.leaveAsync(1);
                    }
                    for (int round = 0; round < 100; round++) {
                        tallies.forEach(each -> each.send(new Tally.Next()));
                        cluster.advance(Duration.ofMillis(round < 50 ? 2 : 300));
                    }

                    assertThat(tallies).allMatch(each -> each.ask(new Tally.Next()) > 1);
                }));
    }
}
