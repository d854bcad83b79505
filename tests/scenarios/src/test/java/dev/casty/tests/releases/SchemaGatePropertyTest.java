package dev.casty.tests.releases;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.tests.releases.Release.Observations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * For any change of a program with a schema file, either the build fails, or state, deliveries, reminders, the stash,
 * calls and events keep their meaning and their destination.
 *
 * <p>The oracle is the first release itself: it recovers an equal journal, and the second release must see the same.
 */
@Slow
class SchemaGatePropertyTest {
    private static final List<SourceChange> CHANGES = List.of(SourceChange.values());

    /** Consecutive seeds share a program, and apply each change to it in turn. */
    private static final int SEEDS = Depth.of(5, CHANGES.size() - 1, 40 * CHANGES.size());

    @TempDir
    Path folder;

    private final Map<Long, Baseline> baselines = new HashMap<>();
    private int accepted;
    private int rejected;

    /** A first release, with its schema file and what it recovers from its own journal. */
    private record Baseline(Release release, String schema, Observations observations) {}

    @Test
    void aChangeIsRejectedOrKeepsTheMeaningOfStoredData() {
        Seeds.forEach(SEEDS, this::check);

        System.out.println(accepted + " changes were accepted, and " + rejected + " rejected");
        Seeds.checkSample(SEEDS, () -> assertThat(List.of(accepted, rejected)).doesNotContain(0));
    }

    private void check(long seed) throws IOException {
        long programSeed = Math.floorDiv(seed, CHANGES.size());
        if (!baselines.containsKey(programSeed)) {
            baselines.put(programSeed, release(new Program(programSeed)));
        }
        var baseline = requireNonNull(baselines.get(programSeed));

        var program = new Program(programSeed);
        program.random.setSeed(new SplittableRandom(seed).nextLong());
        var changes = new ArrayList<>(List.of(CHANGES.get(Math.floorMod(seed, CHANGES.size()))));
        if (program.random.nextBoolean()) {
            changes.add(program.any(CHANGES));
        }
        changes.forEach(each -> each.applyTo(program));
        try {
            checkUpgrade(baseline.release(), baseline.observations(), program, schemaFile(baseline.schema()));
        } catch (AssertionError e) {
            throw new AssertionError(changes + ": " + e.getMessage() + "\n" + new ProgramSource(program).text(), e);
        }
    }

    private Baseline release(Program program) throws IOException {
        var schema = schemaFile("");
        var release = compile(program, schema);
        var observations = recover(release, release);
        assertThat(parse(observations.stored()).map(Sighting::route))
                .contains("state to Account", "Line to Account", "Expire to Account", "Ship to Depot")
                .contains("Charge to Bank", "Receipt to Account", "Paid to reader")
                .contains("Paid to Ledger", "Paid to Archive", "Paid to Exporter");
        return new Baseline(release, Files.readString(schema), observations);
    }

    private Path schemaFile(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "casty", ".schema"), text);
    }

    private void checkUpgrade(Release first, Observations expected, Program program, Path schema) {
        var second = compile(program, schema);
        if (!second.compiled().succeeded()) {
            assertThat(second.compiled().output()).contains("error: [CASTY-");
            rejected++;
            return;
        }
        accepted++;
        var actual = recover(first, second);
        assertThat(parse(actual.stored()).map(Sighting::destination))
                .containsExactlyInAnyOrderElementsOf(
                        parse(expected.stored()).map(Sighting::destination).toList());
        checkValues(valuesOf(expected.stored()), valuesOf(actual.stored()), program);

        var destinations = new HashMap<String, String>();
        parse(expected.fresh()).forEach(each -> destinations.put(each.route(), each.path()));
        assertThat(parse(actual.fresh()))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.path())
                        .as("the destination of a new " + each.route())
                        .isEqualTo(destinations.getOrDefault(each.route(), each.path())));
    }

    /** A stored value arrives in the variable that it was written from, unless the source has given it up. */
    private static void checkValues(
            Map<String, Map<Integer, String>> expected, Map<String, Map<Integer, String>> actual, Program program) {
        expected.forEach((destination, before) -> {
            var now = actual.getOrDefault(destination, Map.of());
            before.keySet().stream()
                    .filter(each -> !program.droppedIds.contains(each))
                    .forEach(each -> assertThat(now).as(destination).containsEntry(each, String.valueOf(each)));
            now.forEach((id, value) -> assertThat(value).as(destination).isIn(String.valueOf(id), "0", "null"));
        });
    }

    private Release compile(Program program, Path schema) {
        return Release.compile(
                folder, new ProgramSource(program).text(), "-Acasty.schema=" + schema, "-Acasty.schema.update=true");
    }

    private static Observations recover(Release writer, Release reader) {
        var journal = new MemoryJournal();
        writer.actDuringOutage(journal);
        return reader.recover(journal);
    }

    private static Stream<Sighting> parse(List<String> lines) {
        return lines.stream().map(Sighting::parse);
    }

    private static Map<String, Map<Integer, String>> valuesOf(List<String> lines) {
        var values = new HashMap<String, Map<Integer, String>>();
        parse(lines).forEach(each -> values.put(each.destination(), each.values()));
        return values;
    }
}
