package dev.casty.runtime.actor.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The design decision shows the table, and adds what becomes of the work for which a departure doesn't wait. */
class WorkTest {
    private static final Pattern ROW = Pattern.compile("\\| `([A-Z_]+)` \\|(.*)\\|");

    @Test
    void theDocumentedTableIsTheOneThatDeparturesRead() throws IOException {
        var documented = new LinkedHashMap<String, List<Work.Treatment>>();
        for (var line : Files.readAllLines(Path.of("../docs/decisions/turns.md"))) {
            var row = ROW.matcher(line);
            if (row.matches()) {
                documented.put(
                        row.group(1),
                        Stream.of(row.group(2).split("\\|", -1))
                                .map(WorkTest::treatment)
                                .toList());
            }
        }

        assertThat(Work.values())
                .allSatisfy(work -> assertThat(documented.get(work.name()))
                        .as("%s", work)
                        .isEqualTo(Stream.of(Departure.values()).map(work::at).toList()));
    }

    @Test
    void onlyTheMemoryBudgetPinsAnActor() {
        assertThat(Departure.values())
                .filteredOn(departure ->
                        Stream.of(Work.values()).anyMatch(work -> work.at(departure) == Work.Treatment.PIN))
                .containsExactly(Departure.EVICTION);
    }

    private static Work.Treatment treatment(String cell) {
        return switch (cell.strip()) {
            case "waits" -> Work.Treatment.WAIT;
            case "pins" -> Work.Treatment.PIN;
            default -> Work.Treatment.GO;
        };
    }
}
