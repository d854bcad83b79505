package dev.casty.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class IdleTimeTest {
    private static final int MEMBERS = Depth.of(3, 3, 20);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aYearOfMonthlyRenewalsRunsOnThreeNodes(boolean isShared) {
        Consumer<ClusterSimulation> year = sim -> {
            for (int member = 1; member <= MEMBERS; member++) {
                MembershipRef.of(sim.node(member % 3), member).ask(new Membership.Join());
                sim.advance(Duration.ofHours(5));
            }
            sim.advance(Duration.ofDays(100));
            sim.kill(0);
            sim.advance(Duration.ofDays(60));
            sim.restart(0);
            sim.advance(Duration.ofDays(205));

            assertThat(MembershipRef.of(sim.node(0), 0).ask(new Membership.Count()))
                    .isEqualTo(12 * MEMBERS);
            assertThat(sim.node(1).health().reasons()).isEmpty();
        };
        if (isShared) {
            ClusterSimulation.runWithSharedJournal(1, 3, year);
        } else {
            ClusterSimulation.run(1, 3, year);
        }
    }
}
