package dev.casty.tests.effects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** After a restart, a reminder delivers to a spawned actor that has no stored spec. */
class UnspawnedReceiverTest {
    @Actor
    @Durable
    static final class Bell {
        record Ring() {}

        record Count() {}

        int rings;

        @On
        void ring(Ring ring) {
            rings++;
        }

        @On
        int count(Count count) {
            return rings;
        }
    }

    @Actor
    @Durable
    static final class Alarm {
        record Set() {}

        record Due() {}

        private final UnspawnedReceiverTest_BellRef bell;

        Alarm(UnspawnedReceiverTest_BellRef bell) {
            this.bell = bell;
        }

        @On
        void set(Set set, UnspawnedReceiverTest_AlarmContext ctx) {
            ctx.remind("due", Duration.ofMinutes(30), new Due());
        }

        @On
        void due(Due due, UnspawnedReceiverTest_AlarmContext ctx) {
            ctx.deliverTo(bell).send(new Bell.Ring());
        }
    }

    @Test
    void theDeliveryIsReportedAsStuckUntilTheReceiverIsSpawned() {
        var disk = new MemoryJournal();
        Simulation.run(1, disk, simulation -> {
            var bell = simulation.system().actor("bell", UnspawnedReceiverTest_BellRef.spec());
            simulation
                    .system()
                    .actor("alarm", UnspawnedReceiverTest_AlarmRef.spec(bell))
                    .ask(new Alarm.Set());
        });
        Simulation.run(2, disk, simulation -> {
            simulation.advance(Duration.ofMinutes(35));
            assertThat(simulation.system().inspector().stuckEffects()).hasSize(1);

            var bell = simulation.system().actor("bell", UnspawnedReceiverTest_BellRef.spec());
            simulation.advance(Duration.ofMinutes(2));

            assertThat(bell.ask(new Bell.Count())).isOne();
            assertThat(simulation.system().inspector().stuckEffects()).isEmpty();
        });
    }
}
