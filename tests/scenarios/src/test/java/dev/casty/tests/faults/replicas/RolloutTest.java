package dev.casty.tests.faults.replicas;

import dev.casty.tests.faults.Faults;
import dev.casty.tests.faults.Pace;
import dev.casty.tests.fixtures.Released;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Performs a rolling upgrade from the first release to this one under load.
 * With {@code -Dcasty.faults.seconds=600} the upgrade is repeated on new clusters for
 * that long.
 */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class RolloutTest {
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
}
