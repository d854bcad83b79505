package dev.casty.tests.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keyed actors move to another node with their next message. */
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
                        var _ = cluster.leaveAsync(1);
                    }
                    for (int round = 0; round < 100; round++) {
                        tallies.forEach(each -> each.send(new Tally.Next()));
                        cluster.advance(Duration.ofMillis(round < 50 ? 2 : 300));
                    }

                    assertThat(tallies).allMatch(each -> each.ask(new Tally.Next()) > 1);
                }));
    }

    @Test
    void aMoveDoesNotActivateTheActorsThatOtherNodesHaveRoutesTo() {
        Seeds.forEach(
                2,
                seed -> ClusterSimulation.runWithSharedJournal(seed, 2, cluster -> {
                    var starts = new Starts();
                    cluster.provide(0, Starts.class, starts).provide(1, Starts.class, starts);
                    var keys =
                            IntStream.range(0, 20).mapToObj(each -> "k" + each).toList();
                    keys.forEach(key -> WalletRef.of(cluster.node(0), key).ask(new Wallet.Add(1)));

                    cluster.leave(1);
                    cluster.advance(Duration.ofSeconds(1));

                    assertThat(keys).allMatch(key -> starts.of(key) == 1);
                }));
    }
}
