package dev.casty.tests.schedule;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.schedule.Cron;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ClusteredSchedulesTest {
    private static final Cron EVERY_MINUTE = Cron.parse("* * * * *", ZoneOffset.UTC);
    private static final Cron EVEN_MINUTES = Cron.parse("*/2 * * * *", ZoneOffset.UTC);

    /** Each node is killed or leaves close to a scheduled time, and returns with another expression. */
    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void aRolloutNeitherRepeatsNorLosesATime(Storage storage) {
        Seeds.forEach(Depth.scaled(24), seed -> storage.simulate(seed, sim -> {}, ClusteredSchedulesTest::rollOut));
    }

    private static void rollOut(ClusterSimulation cluster) {
        var chance = cluster.chance();
        var before = chance.oneOf(EVERY_MINUTE, EVEN_MINUTES);
        var after = before.equals(EVERY_MINUTE) ? EVEN_MINUTES : EVERY_MINUTE;
        advanceToSecond(cluster, 45);
        var start = now(cluster);
        cluster.schedule(Chronicle.ALL, before).schedule(Chronicle.LATEST, before);
        cluster.startSchedules(Chronicle.ALL, Chronicle.LATEST);

        for (int number = 0; number < cluster.size(); number++) {
            advanceToSecond(cluster, 59);
            cluster.advance(
                    ofSeconds(1).plus(chance.upTo(Duration.ofMillis(40))).minusMillis(10));
            if (chance.sometimes()) {
                cluster.leave(number);
            } else {
                cluster.kill(number);
            }
            cluster.advance(chance.upTo(ofSeconds(20)));
            cluster.restart(number);
            var node = (DefaultClusterSystem) cluster.node(number);
            node.overrideSchedule(Chronicle.ALL, after);
            node.overrideSchedule(Chronicle.LATEST, after);
        }
        advanceToSecond(cluster, 45);
        var end = now(cluster);
        cluster.advance(ofMinutes(2));

        var times = ChronicleRef.of(cluster.node(0)).times();
        var minutes = Minutes.between(start, now(cluster));
        assertThat(times.all())
                .containsAll(minutes.stream().filter(Minutes::isEven).toList());
        for (var each : List.of(times.all(), times.latest())) {
            assertThat(each).isSorted().doesNotHaveDuplicates().isSubsetOf(minutes);
            assertThat(each.stream().filter(end::isBefore))
                    .containsExactlyElementsOf(Minutes.between(end, now(cluster)).stream()
                            .filter(minute -> after.equals(EVERY_MINUTE) || Minutes.isEven(minute))
                            .toList());
        }
    }

    private static Instant now(ClusterSimulation cluster) {
        return cluster.node(0).clock().instant();
    }

    private static void advanceToSecond(ClusterSimulation cluster, int second) {
        cluster.advance(
                Duration.ofMillis(Math.floorMod(second * 1_000L - now(cluster).toEpochMilli(), 60_000)));
    }
}
