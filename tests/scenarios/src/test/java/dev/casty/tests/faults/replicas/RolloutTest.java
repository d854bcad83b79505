package dev.casty.tests.faults.replicas;

import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.tests.faults.Faults;
import dev.casty.tests.faults.Pace;
import dev.casty.tests.faults.lab.Lab;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a cluster of processes from the previous release to this version under load, and rolls it back. The histories
 * of all clients must be linearizable, so no write is lost or repeated. With {@code -Dcasty.faults.seconds=600}, the
 * rollout on replicas is repeated on new clusters for that long.
 */
@Rotating
@Slow
class RolloutTest {
    private static final String CURRENT = System.getProperty("java.class.path");
    private static String released;

    private final Faults faults = Faults.ofProperties(Pace.LAN);

    /** How long each mix of versions serves clients. */
    private final Duration mixed = Duration.ofSeconds(faults.length().isZero() ? 1 : 15);

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException, InterruptedException {
        released = ReleasedProgram.compile(classes);
    }

    @Test
    void historiesAreLinearizableOnReplicas() throws IOException {
        long begin = System.nanoTime();
        do {
            faults.play(RolloutTest::onRelease, (_, run) -> {
                System.out.println("upgraded: " + run.version(CURRENT).rollingRestart(mixed));
                if (!faults.length().isZero()) {
                    System.out.println("all killed: " + run.killAll());
                }
                System.out.println("rolled back: " + run.version(released).rollingRestart(mixed));
            });
        } while (System.nanoTime() - begin < faults.length().toNanos());
    }

    /** With four nodes, one relay remains while the other is replaced. */
    @Test
    @EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
    void historiesAreLinearizableOnPostgresWithARelayedPeer() throws IOException {
        var url = TestSchema.create().url();
        var four = new Faults(faults.seed(), 4, Pace.LAN, faults.kinds(), Duration.ZERO, true);

        four.play(
                (lab, logs, nodes, pace) ->
                        onRelease(lab, logs, nodes, pace).database(url).relayed(),
                (_, run) -> {
                    System.out.println("upgraded: " + run.version(CURRENT).rollingRestart(mixed));
                    System.out.println("rolled back: " + run.version(released).rollingRestart(mixed));
                });
    }

    private static ReplicaRun onRelease(Lab lab, Path logs, int nodes, Pace pace) {
        return new ReplicaRun(lab, logs, nodes, pace).version(released);
    }
}
