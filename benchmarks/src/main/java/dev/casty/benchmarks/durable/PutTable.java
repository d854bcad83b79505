package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import java.util.List;

/** Formats the table of the cost of a put into a durable map. */
final class PutTable {
    /** The target for the time of a put into the large map, relative to the small map. */
    private static final double MAX_RATIO = 2;

    private final Results<DurableSubject> results;

    PutTable(Results<DurableSubject> results) {
        this.results = results;
    }

    @Override
    public String toString() {
        var table = new Table(List.of("a put into a map of", "at most", "ratio", "microseconds"));
        add(table, DurableSubject.FEW, "", DurableSubject.PUT_FEW);
        add(table, DurableSubject.MANY, NumberFormats.ratio(MAX_RATIO), DurableSubject.PUT_MANY);
        return """
            ### Map updates

            Each ask replaces a value in a non-final `Map<Integer, Integer>` of a durable actor, with %,d asks in flight.

            %s\
            """.formatted(MapPuts.IN_FLIGHT, table);
    }

    private void add(Table table, int entries, String target, DurableSubject subject) {
        table.row(List.of(
                "%,d entries".formatted(entries),
                target,
                results.ratio(subject, DurableSubject.PUT_FEW, WriteScenario.MICROS),
                results.cell(subject, WriteScenario.MICROS, NumberFormats::digits)));
    }
}
