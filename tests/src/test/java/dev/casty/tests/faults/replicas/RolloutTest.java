package dev.casty.tests.faults.replicas;

import dev.casty.tests.faults.Faults;
import dev.casty.tests.faults.Pace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * The processes of a released version are replaced in turn by those of this one, while clients ask. {@code -Dcasty.released} names the folder with its jars. With
 * {@code -Dcasty.faults.seconds=600} one cluster after the other goes through that.
 */
@EnabledIfSystemProperty(named = "casty.released", matches = ".+", disabledReason = "-Dcasty.released names no jars")
class RolloutTest {
    private final Faults faults = Faults.ofProperties(Pace.LOCAL);
    /** For how long clients are served by each mix of versions. */
    private final Duration mixed = Duration.ofSeconds(faults.length().isZero() ? 2 : 15);

    @Test
    void clientsAreAnsweredAsByOneActorWhileTheVersionChanges(@TempDir Path classes)
            throws IOException, InterruptedException {
        var released = ReleasedProgram.compile(Path.of(System.getProperty("casty.released")), classes);
        Faults.Maker<ReplicaRun> maker =
                (lab, logs, nodes, pace) -> new ReplicaRun(lab, logs, nodes, pace).version(released);
        long begin = System.nanoTime();
        do {
            faults.play(maker, (lab, run) -> {
                run.version(System.getProperty("java.class.path"));
                System.out.println("rolled out: " + run.restartInTurn(mixed));
                System.out.println("all killed: " + run.killAll());
            });
        } while (System.nanoTime() - begin < faults.length().toNanos());
    }
}
