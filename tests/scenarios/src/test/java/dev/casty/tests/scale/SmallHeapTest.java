package dev.casty.tests.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.Jvm;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule 18: a process with a heap of 64 MB observes, lists and wakes 200 MB of states. */
@Slow
@Rotating
class SmallHeapTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void statesThatExceedTheHeapAreIndexedSearchedListedAndWoken(@TempDir Path directory) throws Exception {
        Jvm.of(SmallHeapTest.class, "-Xmx64m").run(directory.toString()).requireSuccess();
    }

    public static void main(String[] arguments) throws InterruptedException {
        try (var system = start(arguments[0])) {
            for (int each = 0; each < Scan.COUNT; each++) {
                ScanRef.of(system, each).ask(new Scan.Save(500_000, Duration.ofMillis(1)));
            }
        }
        try (var system = start(arguments[0])) {
            assertThat(deadLetters(system)).as("before the index is built").isNaN();
            await().atMost(TIMEOUT).until(() -> deadLetters(system) == 0);
            assertThat(system.inspector()
                            .operations()
                            .search("scan", "", 200)
                            .join()
                            .actors())
                    .hasSize(200);

            assertThat(ScanRef.all(system).count()).isEqualTo(Scan.COUNT);

            system.startBackgroundWork();
            assertThat(Scan.UNREVIEWED.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        }
    }

    private static ActorSystem start(String journal) {
        return ActorSystem.builder()
                .journal(FileJournal.at(Path.of(journal)))
                .askTimeout(TIMEOUT)
                .holdBackgroundWork()
                .build();
    }

    private static double deadLetters(ActorSystem system) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals("casty.effects.dead"))
                .findFirst()
                .orElseThrow()
                .value();
    }
}
