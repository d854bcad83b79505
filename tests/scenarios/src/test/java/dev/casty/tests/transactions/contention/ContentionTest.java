package dev.casty.tests.transactions.contention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.Defaults;
import dev.casty.tests.fixtures.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Runs a {@link Rush} for each seed. A third of the seeds use version 2 of the defaults, with which reads, and
 * transactions without an id, wait for queued commits.
 */
@Slow
class ContentionTest {
    private static final String PACKAGE = ContentionTest.class.getPackageName();
    private static final ApplicationLoader VERSION_2 = compileWithVersion2();

    /** How often the runs have reached each situation. */
    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void aMemoryJournalIsStrictlySerializable() {
        search("memory", Depth.of(20, 40, 10_000));
    }

    @Test
    void aFileJournalIsStrictlySerializable() {
        search("file", Depth.of(20, 20, 10_000));
    }

    @Test
    void aDatabaseIsStrictlySerializable() {
        search("database", Depth.of(20, 40, 10_000));
    }

    @Test
    void aClusterIsStrictlySerializable() {
        search("shared", Depth.of(4, 4, 10_000));
    }

    /** These seeds catch the seeded bugs, with these versions. */
    @Test
    void theFixedSeedsPass() throws ReflectiveOperationException {
        for (long seed = 1; seed <= 150; seed++) {
            run("database", seed, seed % 2 == 0);
        }
    }

    private void search(String storage, int seeds) {
        long runs = Seeds.forEach(seeds, seed -> run(storage, seed, Defaults.forSeed(seed) == Defaults.NEWEST));

        System.out.println(runs + " seeds on " + storage + ": " + counts);
        if (runs >= 20 && !storage.equals("shared")) {
            assertThat(counts)
                    .containsKeys("followers of a queued commit", "followers of a failed commit", "repetitions");
        }
    }

    private void run(String storage, long seed, boolean hasNewestDefaults) throws ReflectiveOperationException {
        Consumer<String> count = situation -> counts.merge(situation, 1, Integer::sum);
        if (hasNewestDefaults) {
            new Rush(storage, seed, count).run();
            return;
        }
        var constructor = VERSION_2.loadClass("version2.Rush").getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        VERSION_2.run((Runnable) constructor.newInstance(storage, seed, count));
    }

    private static ApplicationLoader compileWithVersion2() {
        var sources = new TreeMap<String, String>();
        try (var files = Files.newDirectoryStream(
                Path.of("src/test/java", PACKAGE.replace('.', '/')),
                each -> !each.toString().matches(".*(Test|Process|-info)\\.java"))) {
            for (var each : files) {
                sources.put(
                        each.getFileName().toString(), Files.readString(each).replace(PACKAGE, "version2"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ApplicationLoader(
                Compiled.withCasty(Scratch.untilExit("casty-contention"), sources, Defaults.V2.option())
                        .requireSuccess()
                        .folder());
    }
}
