package dev.casty.tests.collections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Depth;
import dev.casty.depth.Jvm;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.Released;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Slow
class CollectionFieldsTest {

    private static final int FIELDS = Declaration.ALL.size();

    private static Map<String, String> sources;
    private static ApplicationLoader loader;

    @BeforeAll
    static void compile(@TempDir Path classes) {
        sources = Stream.of(ElementKind.values())
                .collect(Collectors.toMap(
                        kind -> kind + ".java", kind -> Shelves.source(kind.name(), kind, Declaration.ALL)));
        loader = new ApplicationLoader(
                Compiled.withCasty(classes, sources).requireSuccess().folder());
    }

    @AfterAll
    static void close() throws IOException {
        loader.close();
    }

    private static Shelf.Client shelf(ActorSystem system, ElementKind kind, int field) {
        return Shelves.spawn(loader, kind.name(), system, kind + "-" + field);
    }

    @ParameterizedTest
    @EnumSource(ElementKind.class)
    void everyChangeSurvivesCrashesFailuresAndRefusals(ElementKind kind) {
        Seeds.forEach(
                Depth.of(1, 1, 40),
                seed -> loader.run(() -> Simulation.run(seed, new MemoryJournal(), sim -> {
                    var random = new Random(seed * 31 + kind.ordinal());
                    var changes = IntStream.range(0, FIELDS)
                            .mapToObj(field -> new RandomChanges(kind, field, random))
                            .toList();
                    for (int start = 0; start < 8; start++) {
                        var expected = IntStream.range(0, FIELDS)
                                .mapToObj(field -> change(shelf(sim.system(), kind, field), changes.get(field), random))
                                .toList();
                        if (random.nextInt(4) == 0) {
                            sim.restart();
                        } else {
                            sim.crash();
                        }
                        IntStream.range(0, FIELDS)
                                .forEach(field -> assertThat(shelf(sim.system(), kind, field)
                                                .run(each -> Shelves.describe(each, field)))
                                        .as("%s", Declaration.ALL.get(field))
                                        .isEqualTo(expected.get(field)));
                    }
                })));
    }

    /** Returns the contents after the last handler that has succeeded. */
    private static Object change(Shelf.Client shelf, RandomChanges changes, Random random) {
        var contents = shelf.run(changes::apply);
        for (int left = random.nextInt(12); left > 0; left--) {
            if (random.nextInt(10) > 0) {
                contents = shelf.run(changes::apply);
                continue;
            }
            var failure = random.nextBoolean() ? new Shelf.Refusal() : new IllegalStateException();
            assertThatThrownBy(() -> shelf.run(each -> {
                        changes.apply(each);
                        throw failure;
                    }))
                    .matches(thrown -> thrown == failure || thrown.getCause() == failure);
        }
        return contents;
    }

    @ParameterizedTest
    @EnumSource(ElementKind.class)
    void oneElementOfAKilobyteWritesAtMostFourAlsoAfterRecovery(ElementKind kind) {
        var journal = new MeteredJournal();
        var changes = IntStream.range(0, FIELDS)
                .mapToObj(field -> new SteadyChanges(kind, field, 30))
                .toList();
        loader.run(() -> Simulation.run(1, journal, sim -> {
            IntStream.range(0, FIELDS)
                    .forEach(field -> shelf(sim.system(), kind, field).run(changes.get(field)::fill));
            for (int start = 0; start < 2; start++) {
                for (int field = 0; field < FIELDS; field++) {
                    journal.reset();
                    for (int step = 0; step < 30; step++) {
                        shelf(sim.system(), kind, field).run(changes.get(field)::apply);
                    }
                    assertThat(journal.changeBytes.get() + journal.snapshotBytes.get())
                            .as("%s", Declaration.ALL.get(field))
                            .isBetween(15_000L, 30 * 4_000L);
                }
                sim.crash();
            }
        }));
    }

    /** The warning shows that a field is encoded after every message. */
    @Test
    void onlyALargeFieldWithMutableElementsIsReportedAndOnlyOnce() {
        var kinds = List.of(ElementKind.RECORD_WITH_LIST, ElementKind.RECORD_WITH_MAP, ElementKind.RECORD_WITH_BYTES);
        try (var log = new CapturedLog()) {
            kinds.forEach(kind -> loader.run(() -> Simulation.run(1, new MemoryJournal(), sim -> {
                var changes = new SteadyChanges(kind, 0, 300);
                shelf(sim.system(), kind, 0).run(changes::fill);
                for (int start = 0; start < 3; start++) {
                    shelf(sim.system(), kind, 0).run(changes::apply);
                    sim.crash();
                }
            })));

            assertThat(log.messages())
                    .filteredOn(each -> each.startsWith("To detect changes"))
                    .singleElement()
                    .asString()
                    .contains("301 elements", "KiB of the field items0 of RECORD_WITH_BYTES", "without arrays");
        }
    }

    @Test
    void thePreviousReleaseReadsEverythingAfterAShutdownOrACrash(@TempDir Path temp) throws Exception {
        var reader = releasedReader(Files.createDirectory(temp.resolve("classes")));
        var expected = new ArrayList<String>();
        try (var system = loader.as(ActorSystem.builder().journal(FileJournal.at(temp.resolve("closed")))::build)) {
            for (var kind : ElementKind.values()) {
                for (int field = 0; field < FIELDS; field++) {
                    var random = new Random(Seeds.first() * 1_000 + expected.size());
                    expected.add(kind + "-" + field + " "
                            + change(shelf(system, kind, field), new RandomChanges(kind, field, random), random));
                }
            }
            copy(temp.resolve("closed"), temp.resolve("crashed"));
        }

        for (var journal : List.of("closed", "crashed")) {
            assertThat(reader.run(temp.resolve(journal).toString())
                            .requireSuccess()
                            .lines())
                    .as(journal)
                    .containsExactlyElementsOf(expected);
        }
    }

    /** In reverse order, so that the mark of what is synced is older than the segments. */
    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        try (var files = Files.list(from)) {
            for (var each : files.filter(file -> file.toString().matches(".*\\.(segment|mark)"))
                    .sorted(Comparator.reverseOrder())
                    .toList()) {
                Files.copy(each, to.resolve(each.getFileName()));
            }
        }
    }

    private static Jvm releasedReader(Path classes) throws Exception {
        var classPath = Released.classPath("annotations", "runtime", "processor");
        var arguments = new ArrayList<>(List.of("-proc:full", "-cp", classPath, "-d", classes.toString()));
        for (var each : sources.entrySet()) {
            arguments.add(Files.writeString(classes.resolve(each.getKey()), each.getValue())
                    .toString());
        }
        Stream.of(Shelf.class, Shelves.class, Declaration.class, ElementKind.class)
                .forEach(each -> arguments.add("src/test/java/" + each.getName().replace('.', '/') + ".java"));
        Jvm.javac().run(arguments.toArray(String[]::new)).requireSuccess();
        return Jvm.of(
                classes + File.pathSeparator + classPath, Shelves.class.getName(), "-Dslf4j.internal.verbosity=ERROR");
    }
}
