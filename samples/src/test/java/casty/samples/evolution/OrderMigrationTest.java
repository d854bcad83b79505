package casty.samples.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import casty.samples.evolution.after.Order.Describe;
import casty.samples.evolution.after.OrderRef;
import casty.samples.evolution.before.Order.Place;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OrderMigrationTest {
    @Test
    void theCurrentVersionMigratesAnOrderOfTheFirst() {
        var journal = new MemoryJournal();
        Simulation.run(
                1,
                journal,
                old -> old.actor("order", casty.samples.evolution.before.OrderRef.spec())
                        .ask(new Place("Ada", "London", 19.99)));

        Simulation.run(
                1,
                journal,
                current -> assertThat(current.actor("order", OrderRef.spec()).ask(new Describe()))
                        .isEqualTo("1999 cents from Ada in London"));
    }

    @Test
    void aFeeThatIsPendingAcrossTheDeploymentKeepsItsValue() {
        var journal = new MemoryJournal();
        Simulation.run(
                1,
                journal,
                old -> old.actor("order", casty.samples.evolution.before.OrderRef.spec())
                        .ask(new Place("Ada", "London", 19.99)));

        Simulation.run(1, journal, current -> {
            var order = current.actor("order", OrderRef.spec());
            assertThat(order.ask(new Describe())).startsWith("1999 cents");

            current.advance(Duration.ofDays(31));

            assertThat(order.ask(new Describe())).startsWith("3999 cents");
        });
    }
}
