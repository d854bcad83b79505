package dev.casty.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.faults.lab.DirectedLink;
import dev.casty.tests.faults.lab.Fault;
import dev.casty.tests.faults.lab.Kind;
import dev.casty.tests.faults.lab.Step;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which membership events and actor moves are allowed in a cluster of three nodes. */
class MembershipCheckerTest {
    private static final Fault SPLIT = new Fault.Cut(
            Set.of(new DirectedLink(0, 1), new DirectedLink(1, 0), new DirectedLink(2, 1), new DirectedLink(1, 2)));
    private static final Fault DEAF = new Fault.Cut(Set.of(new DirectedLink(0, 1), new DirectedLink(2, 1)));

    private final MembershipChecker judge =
            new MembershipChecker(3, Pace.LAN, number -> "n" + number + ".1", number -> "host-" + number);
    private final StepStats tally = new StepStats();

    private void check(Fault fault) {
        judge.check(new Step(Kind.SPLIT, fault, Duration.ofSeconds(10), false), tally);
    }

    private void hear(String observer, String kind, String address) {
        tally.observations.add(new StepStats.ObservedEvent(observer, kind, address));
    }

    @Test
    void anIsolatedNodeMayFailAndRecoverOnce() {
        hear("n0.1", "FAILED", "host-1");
        hear("n0.1", "RECOVERED", "host-1");

        check(SPLIT);

        assertThat(judge.violations()).isEmpty();
    }

    @Test
    void theFailureOfAReachableNodeIsDetected() {
        hear("n0.1", "FAILED", "host-2");
        hear("n0.1", "RECOVERED", "host-2");

        check(SPLIT);

        assertThat(judge.violations()).singleElement().asString().contains("n0.1 node 2 STAYS; it failed 1 times");
    }

    @Test
    void anActorThatMovesWithoutANodeFailureIsDetected() {
        tally.activations.put("moving-1", 1);

        check(new Fault.Loss(5));

        assertThat(judge.violations()).singleElement().asString().endsWith("1 actors began of moving-1");
    }

    @Test
    void anActorThatMovesBackAndForthIsDetected() {
        hear("n0.1", "FAILED", "host-1");
        hear("n0.1", "RECOVERED", "host-1");
        tally.activations.put("moving-1", 2);

        check(DEAF);
        assertThat(judge.violations()).isEmpty();
        check(SPLIT);

        assertThat(judge.violations()).hasSize(1);
    }
}
