package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Table;
import java.util.List;

/** Formats the table that compares a delivery between two durable actors with an ask of a durable actor. */
final class DeliveryTable {
    private final Results<DurableSubject> results;

    DeliveryTable(Results<DurableSubject> results) {
        this.results = results;
    }

    @Override
    public String toString() {
        int inFlight = DurableSubject.IN_FLIGHT;
        var table = new Table(
                List.of("Durable change", "One in flight, microseconds", inFlight + " in flight, per second"));
        table.row(List.of(
                "Asks to at most " + DurableSubject.ACTORS + " actors",
                one(DurableSubject.ASKED_ONE),
                many(DurableSubject.ASKED_MANY)));
        table.row(List.of("Asks to %,d actors".formatted(2 * inFlight), "", many(DurableSubject.ASKED_SPREAD)));
        table.row(List.of(
                "Deliveries, one per pair of actors",
                one(DurableSubject.DELIVERED_ONE),
                many(DurableSubject.DELIVERED_MANY)));
        return table.toString();
    }

    private String one(DurableSubject subject) {
        return results.compared(subject, DurableSubject.ASKED_ONE, WriteScenario.MICROS, NumberFormats::digits);
    }

    private String many(DurableSubject subject) {
        return results.compared(subject, DurableSubject.ASKED_MANY, WriteScenario.RATE, NumberFormats::rate);
    }
}
