package dev.casty.tests.limits;

import static dev.casty.tests.limits.Meters.figure;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.LimitOverride;
import dev.casty.depth.Jvm;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** 100,000 sagas wait for a limit in a heap of 128 MB, through a crash. */
@EnabledIf("dev.casty.depth.Depth#isBeforeRelease")
class BacklogHeapTest {
    private static final int SAGAS = 100_000;
    private static final int BATCH = 200;
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    @Test
    void theBacklogFitsASmallHeapBeforeAndAfterACrash(@TempDir Path directory) throws Exception {
        run(directory, "start");
        run(directory, "resume");
    }

    private static void run(Path directory, String phase) throws Exception {
        Jvm.of(BacklogHeapTest.class, "-Xmx128m", "-XX:TieredStopAtLevel=4")
                .run(directory.resolve("journal").toString(), phase)
                .requireSuccess();
    }

    public static void main(String[] arguments) {
        var bank = new Invoice.Bank();
        var system = ActorSystem.builder()
                .journal(FileJournal.at(Path.of(arguments[0])))
                .askTimeout(TIMEOUT)
                .provide(Invoice.Bank.class, bank)
                .limit(LimitOverride.of("bank").starts(10))
                .build();
        if (arguments[1].equals("start")) {
            for (int first = 0; first < SAGAS; first += BATCH) {
                IntStream.range(first, first + BATCH)
                        .mapToObj(each -> InvoiceRef.of(system, each).askAsync(new Invoice.Issue(0)))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
            await().atMost(TIMEOUT)
                    .until(() -> figure(system, "casty.limit.waiting") + bank.charged.size() >= SAGAS - BATCH);
        } else {
            await().atMost(TIMEOUT).until(() -> bank.charged.size() >= 1_500);
        }
        Runtime.getRuntime().halt(0);
    }
}
