package dev.casty.tests.faults;

import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.tests.faults.lab.DirectedLink;
import dev.casty.tests.faults.lab.Fault;
import dev.casty.tests.faults.lab.Kind;
import dev.casty.tests.faults.lab.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Injects faults into a cluster of real processes. Set {@code -Dcasty.faults.seconds=600} for a long run with all kinds
 * of fault; {@link Faults} lists the other properties.
 */
@Slow
@Rotating
class FaultsTest {
    @Test
    void messagesStayOrderedAsksCompleteAndNodesConvergeUnderAnyFault() throws IOException {
        var faults = Faults.ofProperties(Pace.LAN);
        if (faults.length().isZero()) {
            faults.run(FaultRun::new, some(new SplittableRandom(faults.seed()), faults.nodes()));
        } else {
            faults.run(FaultRun::new);
        }
    }

    /** Returns a few short faults of different kinds. */
    private static List<Step> some(SplittableRandom random, int nodes) {
        int one = random.nextInt(nodes);
        int other = (one + 1) % nodes;
        return List.of(
                new Step(Kind.LOSS, new Fault.Loss(5), Duration.ofSeconds(5), false),
                new Step(
                        Kind.ONE_WAY,
                        new Fault.Cut(Set.of(new DirectedLink(one, other))),
                        Duration.ofSeconds(4),
                        false),
                new Step(Kind.PAUSE, new Fault.Pause(other), Duration.ofSeconds(2), false),
                new Step(Kind.KILL, new Fault.Kill(one), Duration.ofMillis(500), false));
    }
}
