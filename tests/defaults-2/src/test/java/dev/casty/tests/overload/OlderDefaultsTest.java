package dev.casty.tests.overload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskTimeoutException;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OlderDefaultsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @Test
    void aPlainAskIsStillHandledAfterItsTimeout() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var stand = StandRef.of(sim.system(), "hot");
            overload(sim, any -> stand.askAsync(new Stand.Sell(), TIMEOUT));
            assertThat(stand.ask(new Stand.Count())).isEqualTo(200);
        });
    }

    @Test
    void aOnceRequestIsStillHandledAfterItsTimeout() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var stand = StandRef.of(sim.system(), "hot");
            var late = overload(sim, each -> stand.once("id" + each).askAsync(new Stand.Sell(), TIMEOUT));
            assertThat(late).allMatch(each -> each.exceptionNow() instanceof AskTimeoutException);
            assertThat(stand.ask(new Stand.Count())).isEqualTo(200);
        });
    }

    @Test
    void aTransactionDoesNotWaitForABusyParticipantThatItNeverAsks() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var system = sim.system();
            var free = StandRef.of(system, "free");
            var hot = StandRef.of(system, "hot");
            IntStream.range(0, 50).forEach(any -> hot.send(new Stand.Sell()));
            var waiting = IntStream.range(0, 10)
                    .mapToObj(any -> Visitor.run(
                            system,
                            () -> system.transaction(hot)
                                    .run(tx -> hot.within(tx).ask(new Stand.Count()))))
                    .toList();
            sim.advance(Duration.ofMillis(100));

            system.transaction(free, hot)
                    .timeout(TIMEOUT)
                    .run(tx -> free.within(tx).ask(new Stand.Count()));

            waiting.forEach(sim::await);
        });
    }

    /** Offers twice the capacity for four seconds, and returns the requests of the last two. */
    private static List<CompletableFuture<?>> overload(Simulation sim, IntFunction<CompletableFuture<?>> request) {
        var all = new ArrayList<CompletableFuture<?>>();
        for (int each = 0; each < 200; each++) {
            all.add(request.apply(each));
            sim.advance(Duration.ofMillis(20));
        }
        sim.advance(Duration.ofSeconds(5));
        return all.subList(100, 200);
    }
}
