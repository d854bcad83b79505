package dev.casty.tests.deliveries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests deliveries to an external service through a non-durable actor that calls it. */
class ExternalCallTest {
    private static final int ORDERS = 4;
    private static final Duration LONG = Duration.ofMinutes(10);

    private static CustomerRef customer(Simulation simulation) {
        var gateway = simulation.system().actor("gateway", GatewayRef.spec());
        return simulation.system().actor("customer", CustomerRef.spec(gateway));
    }

    private static void buy(Simulation simulation) {
        for (int order = 1; order <= ORDERS; order++) {
            customer(simulation).send(new Customer.Buy(order));
            simulation.advance(Duration.ofMillis(300));
        }
    }

    @Test
    void eachCallIsAnsweredOnceDespiteACrashAtAnyEntry() {
        for (int entries = 1; ; entries++) {
            Gateway.BANK.clear();
            var journal = new StoppingJournal();
            journal.stopAfter(entries);
            Simulation.run(1, journal, ExternalCallTest::buy);
            boolean hasStopped = journal.hasStopped();
            journal.stopAfter(Integer.MAX_VALUE);
            var what = "stopped after entry " + entries;
            Simulation.run(2, journal, simulation -> {
                simulation.advance(LONG);
                var books = customer(simulation).ask(new Customer.Look());
                assertThat(books).as(what).isEqualTo(new Customer.Books(books.bought(), books.bought(), 0));
                assertThat(Gateway.BANK.values().stream().mapToInt(each -> each).sum())
                        .as(what)
                        .isEqualTo(books.bought());
            });
            if (!hasStopped) {
                assertThat(entries).isGreaterThan(ORDERS);
                return;
            }
        }
    }
}
