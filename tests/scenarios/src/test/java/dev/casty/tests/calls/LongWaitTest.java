package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.inspect.ActorQuery;
import dev.casty.inspect.EffectFilter;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.calls.Applicant.Submit;
import dev.casty.tests.calls.Approver.Decide;
import dev.casty.tests.calls.Approver.Decision;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that calls wait for a week without any actor in memory, and that each result then arrives once. */
class LongWaitTest {
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int CALLS_EACH = 10;

    /** The number of applicants, and of approvers. */
    private static int pairs(int deep) {
        return Depth.of(4, deep, 1_000);
    }

    private static void submit(ActorSystem system, int pairs) {
        for (int pair = 0; pair < pairs; pair++) {
            ApplicantRef.of(system, "p" + pair).ask(new Submit("p" + pair, CALLS_EACH, null), PATIENCE);
        }
    }

    private static void approve(ActorSystem system, int from, int to) {
        for (int pair = from; pair < to; pair++) {
            ApproverRef.of(system, "p" + pair).once("decision").ask(new Decide(Decision.APPROVE), PATIENCE);
        }
    }

    private static void assertEachResultArrivedOnce(ActorSystem system, int pairs) {
        var expected = IntStream.range(0, CALLS_EACH)
                .mapToObj(number -> number + ": Done[reply=" + CALLS_EACH + "]")
                .toList();
        for (int pair = 0; pair < pairs; pair++) {
            assertThat(ApplicantRef.of(system, "p" + pair).ask(new Applicant.Results(), PATIENCE))
                    .containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    private static long inMemory(ActorSystem system) {
        return system.inspector().actors(ActorQuery.all()).found();
    }

    @Test
    void onOneNodeThatCrashes() {
        int pairs = pairs(1_000);
        Simulation.run(1, new MemoryJournal(), simulation -> {
            simulation.slowDisk(Duration.ofMillis(1), Duration.ofMillis(8));
            submit(simulation.system(), pairs);
            simulation.advance(Duration.ofMinutes(1));
            for (int day = 0; day < WEEK.toDays(); day++) {
                long steps = simulation.steps();
                simulation.advance(Duration.ofDays(1));
                assertThat(inMemory(simulation.system())).isZero();
                assertThat(simulation.steps() - steps)
                        .as("steps on day %d", day)
                        .isLessThan(20);
                simulation.crash();
            }
            for (int quarter = 0; quarter < 4; quarter++) {
                approve(simulation.system(), quarter * pairs / 4, (quarter + 1) * pairs / 4);
                simulation.advance(Duration.ofMillis(5L * quarter));
                simulation.crash();
            }
            simulation.advance(Duration.ofMinutes(1));

            // Before any ask, which would activate the callers.
            assertThat(simulation
                            .await(simulation.system().inspector().operations().effects(EffectFilter.all(), "", 1))
                            .effects())
                    .isEmpty();
            assertEachResultArrivedOnce(simulation.system(), pairs);
        });
    }

    /** An idle cluster is expensive to simulate, so here the week is a jump of the wall clock. */
    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void inAClusterWhoseNodesFail(Storage storage) {
        int pairs = pairs(30);
        Site.run(storage, 1, site -> {
            var cluster = ((Site.Clustered) site).simulation;
            submit(site.system(), pairs);
            site.advance(Duration.ofSeconds(40));
            cluster.setClock(WEEK);
            site.advance(Duration.ofSeconds(6));
            assertThat(IntStream.range(0, Site.NODES).mapToLong(each -> inMemory(cluster.node(each))))
                    .containsOnly(0L);

            // Every node fails once while replies are on their way.
            for (int node = 0; node < Site.NODES; node++) {
                approve(site.system(), node * pairs / Site.NODES, (node + 1) * pairs / Site.NODES);
                site.crash(node);
            }
            site.advance(Duration.ofSeconds(40));

            assertThat(cluster.await(site.system().inspector().operations().effects(EffectFilter.all(), "", 1))
                            .effects())
                    .isEmpty();
            assertEachResultArrivedOnce(site.system(), pairs);
        });
    }
}
