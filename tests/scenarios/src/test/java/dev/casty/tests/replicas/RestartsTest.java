package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A replicated actor that fails restarts on the same node. */
class RestartsTest {
    @ParameterizedTest
    @EnumSource
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aRestartedActorHasItsPreviousState(Consistency consistency) {
        ClusterSimulation.run(1, 3, cluster -> {
            var scope = ClusterScope.replicas(3).consistency(consistency);
            var tally = cluster.node(0).actor("tally", TallyRef.spec().scope(scope));
            tally.ask(new Tally.Add(1));
            tally.ask(new Tally.Add(2));
            assertThatThrownBy(() -> tally.ask(new Tally.Fail(), Duration.ofMinutes(1)))
                    .isInstanceOf(ActorFailedException.class);
            assertThat(tally.ask(new Tally.All())).containsExactly(1L, 2L);
        });
    }
}
