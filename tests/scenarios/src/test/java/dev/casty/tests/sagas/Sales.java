package dev.casty.tests.sagas;

import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A simulation with one {@link Sale}. */
record Sales(Simulation sim, Market market) {
    static void simulate(Consumer<Sales> test) {
        var market = Market.install();
        Simulation.run(
                1, new MemoryJournal(), sim -> test.accept(new Sales(sim.provide(Market.class, market), market)));
    }

    SaleRef sale() {
        return SaleRef.of(sim.system(), "1");
    }

    /** Starts the sale, and returns its status two minutes later. */
    SagaStatus place(Sale.Option... options) {
        sale().ask(Sale.place(options));
        return after(Duration.ofMinutes(2));
    }

    SagaStatus after(Duration time) {
        sim.advance(time);
        return sale().ask(new GetStatus());
    }

    SagaStatus settled() {
        return after(Duration.ofMinutes(2));
    }

    /** Returns what the buyer, the seller, the broker and the club have gained. */
    List<Integer> gains() {
        return Stream.of("buyer", "seller", "broker", "club")
                .map(each -> (int) (TillRef.of(sim.system(), each).ask(new Till.Read()) - 1_000))
                .toList();
    }

    List<String> deadLetters() {
        var filter = EffectFilter.all().withStatus(EffectReport.Status.DEAD_LETTER);
        return sim.await(sim.system().inspector().operations().effects(filter, "", 10)).effects().stream()
                .map(EffectReport::message)
                .toList();
    }
}
