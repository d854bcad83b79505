package dev.casty.tests.faults.replicas;

import dev.casty.tests.faults.Faults;
import dev.casty.tests.faults.Pace;
import dev.casty.tests.fixtures.Released;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Performs rolling upgrades from a release to this version under load. With {@code -Dcasty.faults.seconds=600}, the
 * upgrade from the first release is repeated on new clusters for that long.
 */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class RolloutTest {
    /** Long enough for all shards to reach their new nodes. */
    private static final Duration SWITCH = Duration.ofSeconds(10);

    private final Faults faults = Faults.ofProperties(Pace.LOCAL);
    /** How long each mix of versions serves clients. */
    private final Duration mixed = Duration.ofSeconds(faults.length().isZero() ? 2 : 15);

    @Test
    void historiesAreLinearizableDuringARollingUpgrade(@TempDir Path classes) throws IOException, InterruptedException {
        var released = ReleasedProgram.compile(Released.jars("50145d3"), classes);
        Faults.Factory<ReplicaRun> maker =
                (lab, logs, nodes, pace) -> new ReplicaRun(lab, logs, nodes, pace).version(released);
        long begin = System.nanoTime();
        do {
            faults.play(maker, (lab, run) -> {
                run.version(System.getProperty("java.class.path"));
                System.out.println("rolled out: " + run.rollingRestart(mixed));
                System.out.println("all killed: " + run.killAll());
            });
        } while (System.nanoTime() - begin < faults.length().toNanos());
    }

    /** Shards move after the last node is upgraded, and move back after the first one is rolled back. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fiveNodesSwitchToTheBalancedPlacementAndBack(boolean sharesJournal, @TempDir Path classes)
            throws IOException, InterruptedException {
        var released = ReleasedProgram.compile(Released.jars("8f712c37"), classes);
        var five = new Faults(faults.seed(), 5, Pace.LAN, faults.kinds(), Duration.ZERO, true);
        Faults.Factory<ReplicaRun> maker = (lab, logs, nodes, pace) -> {
            var run = new ReplicaRun(lab, logs, nodes, pace).version(released);
            return sharesJournal ? run.database(TestSchema.create().url()) : run;
        };

        five.play(maker, (lab, run) -> {
            run.version(System.getProperty("java.class.path"));
            System.out.println("rolled out: " + run.rollingRestart(mixed));
            System.out.println("rolled back: " + run.version(released).rollingRestart(SWITCH));
        });
    }
}
