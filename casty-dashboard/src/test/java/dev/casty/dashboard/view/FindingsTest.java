package dev.casty.dashboard.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.inspect.ClusterReport;
import dev.casty.inspect.ClusterReport.Member;
import dev.casty.inspect.ClusterReport.Missing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FindingsTest {
    private static final String DEAD = "10.0.0.3:7100";

    private static List<String> namedAfter(Duration time, List<Member> members, List<Missing> missing) {
        var cluster = new ClusterReport("10.0.0.1:7100", members, Duration.ZERO, 0, 0, missing, List.of());
        return new Findings()
                .deadNodes(Map.of(DEAD, Instant.EPOCH), cluster, Instant.EPOCH.plus(time)).worstFirst().stream()
                        .map(each -> String.valueOf(each.get("target")))
                        .toList();
    }

    @Test
    void aDeadNodeIsNamedForAnHour() {
        assertThat(namedAfter(Duration.ofMinutes(59), List.of(), List.of())).containsExactly(DEAD);
        assertThat(namedAfter(Duration.ofMinutes(61), List.of(), List.of())).isEmpty();
    }

    @Test
    void aDeadNodeIsNamedForAsLongAsTheClusterMissesIt() {
        var day = Duration.ofDays(1);

        assertThat(namedAfter(day, List.of(new Member(DEAD, false, true, 0)), List.of()))
                .containsExactly(DEAD);
        assertThat(namedAfter(day, List.of(), List.of(new Missing("", 1)))).containsExactly(DEAD);
    }
}
