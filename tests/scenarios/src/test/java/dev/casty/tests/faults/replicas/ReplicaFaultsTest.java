package dev.casty.tests.faults.replicas;

import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.tests.faults.Faults;
import dev.casty.tests.faults.Pace;
import dev.casty.tests.faults.lab.DirectedLink;
import dev.casty.tests.faults.lab.Fault;
import dev.casty.tests.faults.lab.Kind;
import dev.casty.tests.faults.lab.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Injects faults into a cluster of processes with replicated actors and file journals. Set
 * {@code -Dcasty.faults.seconds=600} for a long run with all kinds of fault; {@link Faults} lists the other properties.
 */
@Slow
@Rotating
class ReplicaFaultsTest {
    private final Faults faults = Faults.ofProperties(Pace.LOCAL);

    @Test
    void historiesAreLinearizableUnderAnyFault() throws IOException {
        if (faults.length().isZero()) {
            faults.run(ReplicaRun::new, some(new SplittableRandom(faults.seed()), faults.nodes()));
        } else {
            faults.run(ReplicaRun::new);
        }
    }

    /** Returns a few faults that are short, but long enough to cause a failover. */
    private static List<Step> some(SplittableRandom random, int nodes) {
        int one = random.nextInt(nodes);
        int other = (one + 1) % nodes;
        var ways = new LinkedHashSet<DirectedLink>();
        IntStream.range(0, nodes).filter(each -> each != one).forEach(each -> {
            ways.add(new DirectedLink(one, each));
            ways.add(new DirectedLink(each, one));
        });
        return List.of(
                new Step(Kind.SPLIT, new Fault.Cut(ways), Duration.ofSeconds(4), true),
                new Step(Kind.PAUSE, new Fault.Pause(other), Duration.ofSeconds(3), false),
                new Step(Kind.KILL, new Fault.Kill(one), Duration.ofSeconds(1), false));
    }

    @Test
    void retriedAsksSucceedAcrossRollingRestartsAndFullCrashes() throws IOException {
        var work = faults.length().isZero() ? Duration.ZERO : Duration.ofSeconds(5);
        Faults.Factory<ReplicaRun> maker = (lab, logs, nodes, pace) -> new ReplicaRun(lab, logs, nodes, pace, work);
        faults.play(maker, (lab, run) -> {
            long begin = System.nanoTime();
            do {
                System.out.println("restarted in turn: " + run.rollingRestart(Duration.ZERO));
                System.out.println("all killed: " + run.killAll());
            } while (System.nanoTime() - begin < faults.length().toNanos());
        });
    }
}
