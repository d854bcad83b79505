package dev.casty.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.SimulationInternals;
import dev.casty.tests.faults.lab.DirectedLink;
import dev.casty.tests.faults.lab.Fault;
import dev.casty.tests.faults.lab.Kind;
import dev.casty.tests.faults.lab.Step;
import java.time.Duration;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests the expected membership events for three nodes and a suspicion timeout of five seconds. */
class ExpectedEventsTest {
    private static ExpectedEvents verdict(Fault fault, int seconds, int observer, int member) {
        return verdict(fault, seconds, false, observer, member);
    }

    private static ExpectedEvents verdict(Fault fault, int seconds, boolean lossy, int observer, int member) {
        var step = new Step(Kind.LOSS, fault, Duration.ofSeconds(seconds), lossy);
        return ExpectedEvents.of(step, observer, member, 3, Pace.LAN, 0);
    }

    @Test
    void packetLossFailsNoNode() {
        assertThat(verdict(new Fault.Loss(5), 60, 0, 1)).isEqualTo(ExpectedEvents.STAYS);
    }

    @Test
    void noNodeFailsWhileAThirdReachesBoth() {
        var cut = new Fault.Cut(Set.of(new DirectedLink(0, 1)));

        assertThat(verdict(cut, 60, 0, 1)).isEqualTo(ExpectedEvents.STAYS);
        assertThat(verdict(cut, 60, 1, 0)).isEqualTo(ExpectedEvents.STAYS);
    }

    @Test
    void aLongIsolationFailsTheNodeOnce() {
        var cut = new Fault.Cut(Set.of(new DirectedLink(0, 1), new DirectedLink(2, 1)));

        assertThat(verdict(cut, 60, 0, 1)).isEqualTo(ExpectedEvents.FAILS);
        assertThat(verdict(cut, 60, 1, 2)).isEqualTo(ExpectedEvents.FAILS);
        assertThat(verdict(cut, 60, 0, 2)).isEqualTo(ExpectedEvents.STAYS);
        assertThat(verdict(cut, 10, 0, 1)).isEqualTo(ExpectedEvents.MAY_FAIL);
    }

    @Test
    void anIsolatedNodeTakesLongerToFailItsPeersThanTheyTakeToFailIt() {
        var slowest = LongStream.rangeClosed(1, 20)
                .mapToObj(ExpectedEventsTest::timeUntilAnIsolatedNodeIsAlone)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        var cut = new Fault.Cut(Set.of(new DirectedLink(1, 0), new DirectedLink(1, 2)));

        assertThat(slowest)
                .isStrictlyBetween(Pace.LAN.maxDetectionTime(3, 0), Pace.LAN.maxDetectionTimeInIsolation(3, 0));
        assertThat(verdict(cut, 30, 0, 1)).isEqualTo(ExpectedEvents.FAILS);
        assertThat(verdict(cut, 30, 1, 0)).isEqualTo(ExpectedEvents.MAY_FAIL);
    }

    private static Duration timeUntilAnIsolatedNodeIsAlone(long seed) {
        var time = new AtomicReference<Duration>();
        SimulationInternals.run(seed, 3, false, Pace.LAN::builder, cluster -> {
            var start = cluster.now();
            cluster.isolate(1);
            assertThat(cluster.await(
                            Duration.ofMinutes(5),
                            () -> cluster.node(1).members().size() == 1))
                    .isTrue();
            time.set(cluster.now().minus(start));
        });
        return time.get();
    }

    @Test
    void aShortPauseIsToleratedAndAResumedNodeSuspectsNoPeer() {
        assertThat(verdict(new Fault.Pause(1), 2, 0, 1)).isEqualTo(ExpectedEvents.STAYS);
        assertThat(verdict(new Fault.Pause(1), 10, 0, 1)).isEqualTo(ExpectedEvents.MAY_FAIL);
        assertThat(verdict(new Fault.Pause(1), 60, 0, 1)).isEqualTo(ExpectedEvents.FAILS);
        assertThat(verdict(new Fault.Pause(1), 60, 1, 0)).isEqualTo(ExpectedEvents.STAYS);
    }

    @Test
    void aKilledNodeFailsOnceAndItsReplacementJoins() {
        assertThat(verdict(new Fault.Kill(1), 0, 0, 1)).isEqualTo(ExpectedEvents.IS_REPLACED);
        assertThat(verdict(new Fault.Kill(1), 0, 0, 2)).isEqualTo(ExpectedEvents.STAYS);
    }

    @Test
    void lossCombinedWithAnotherFaultMayFailANodeOnce() {
        assertThat(verdict(new Fault.Pause(1), 2, true, 0, 1)).isEqualTo(ExpectedEvents.MAY_FAIL);
        assertThat(verdict(new Fault.Pause(1), 60, true, 0, 1)).isEqualTo(ExpectedEvents.MAY_FAIL);
        assertThat(verdict(new Fault.Kill(1), 0, true, 0, 1)).isEqualTo(ExpectedEvents.IS_REPLACED);
    }

    @Test
    void flappingIsNeverAllowed() {
        for (var verdict : ExpectedEvents.values()) {
            assertThat(verdict.allows(2, 2, 0)).isFalse();
            assertThat(verdict.allows(1, 0, 0)).isFalse();
        }
        assertThat(ExpectedEvents.FAILS.allows(0, 0, 0)).isFalse();
        assertThat(ExpectedEvents.MAY_FAIL.allows(0, 0, 0)).isTrue();
        assertThat(ExpectedEvents.IS_REPLACED.allows(1, 0, 1)).isTrue();
    }
}
