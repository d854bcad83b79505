package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.RequestConflictException;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.Obstacle;
import dev.casty.micrometer.CastyMetrics;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.stream.EventPosition;
import dev.casty.telemetry.Figure;
import dev.casty.testkit.Simulation;
import dev.casty.tests.telemetry.other.Buyer.Complain;
import dev.casty.tests.telemetry.other.OtherBuyerRef;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the meters on which the alerts rely, and those of keys, calls, requests and events. */
class EffectMetersTest {
    private static final Buyer.Buy BUY = new Buyer.Buy(Vendor.Answer.PRICE);

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    private void measured(Consumer<Simulation> test) {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            try (var metrics = new CastyMetrics(simulation.system())) {
                metrics.bindTo(registry);
                test.accept(simulation);
            }
        });
    }

    private static List<Double> values(ActorSystem system, String meter, String... tags) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals(meter)
                        && each.tags().values().containsAll(List.of(tags)))
                .map(Figure::value)
                .toList();
    }

    private double count(String meter, String actor) {
        return registry.get(meter).tag("actor", actor).counter().count();
    }

    @Test
    void countersExistBeforeTheirFirstEvent() {
        measured(simulation -> {
            BuyerRef.of(simulation.system(), "ada").ask(BUY);
            simulation.runUntilIdle();

            assertThat(List.of(
                            "casty.actor.giveups", "casty.actor.restarts", "casty.ask.timeouts", "casty.dead.letters"))
                    .allSatisfy(each -> assertThat(count(each, "Buyer")).isZero());
            assertThat(values(simulation.system(), "casty.effects.failed", "Buyer"))
                    .containsExactly(0.0);
        });
    }

    @Test
    void aDeadLetterStaysCountedAfterItsSenderIsPassivated() {
        measured(simulation -> {
            BuyerRef.of(simulation.system(), "ada").ask(new Buyer.Complain());
            simulation.advance(Duration.ofMinutes(10));

            assertThat(count("casty.actor.starts", "Buyer")).isOne();
            assertThat(count("casty.actor.passivations", "Buyer")).isOne();
            assertThat(values(simulation.system(), "casty.effects.failed", "Buyer"))
                    .containsExactly(1.0);
        });
    }

    @Test
    void callsAndEventsAreCounted() {
        measured(simulation -> {
            var system = simulation.system();
            for (var answer : Vendor.Answer.values()) {
                BuyerRef.of(system, answer.name()).ask(new Buyer.Buy(answer));
            }
            simulation.advance(Duration.ofSeconds(30));

            assertThat(values(system, "casty.calls", "Buyer", "done")).containsExactly(1.0);
            assertThat(values(system, "casty.calls", "Buyer", "refused")).containsExactly(1.0);
            assertThat(values(system, "casty.calls", "Buyer", "unknown")).containsExactly(2.0);
            assertThat(values(system, "casty.events", "Buyer")).containsExactly(4.0);
        });
    }

    @Test
    void onceRequestsAreCountedByOutcome() {
        measured(simulation -> {
            var buyer = BuyerRef.of(simulation.system(), "ada");
            buyer.once("id").ask(BUY);
            buyer.once("id").ask(BUY);
            assertThatThrownBy(() -> buyer.once("id").ask(new Buyer.Complain()))
                    .isInstanceOf(RequestConflictException.class);

            assertThat(List.of("handled", "repeated", "conflict"))
                    .allSatisfy(each -> assertThat(values(simulation.system(), "casty.once.requests", "Buyer", each))
                            .containsExactly(1.0));
        });
    }

    @Test
    void aReaderIsCountedWhileItIsSubscribed() {
        measured(simulation -> {
            var reader =
                    simulation.follow(BuyerRef.of(simulation.system(), "ada").events(EventPosition.START));
            assertThat(values(simulation.system(), "casty.event.readers", "Buyer"))
                    .containsExactly(1.0);

            reader.cancel();
            assertThat(values(simulation.system(), "casty.event.readers", "Buyer"))
                    .containsExactly(0.0);
        });
    }

    @Test
    void aStalledJournalReportsTheDuration() {
        var obstacle = new AtomicReference<Optional<Obstacle>>(Optional.empty());
        Journal journal = () -> new ForwardingJournal(new MemoryJournal().open()) {
            @Override
            public Optional<Obstacle> obstacle() {
                return obstacle.get();
            }
        };
        Simulation.run(1, journal, simulation -> {
            var system = simulation.system();
            assertThat(values(system, "casty.journal.stalled")).containsExactly(0.0);

            obstacle.set(Optional.of(new Obstacle("stalled", system.clock().instant(), false)));
            simulation.advance(Duration.ofSeconds(45));
            assertThat(values(system, "casty.journal.stalled")).containsExactly(45.0);
        });
    }

    @Test
    void classesWithTheSameSimpleNameAreMeasuredSeparately() {
        measured(simulation -> {
            var system = simulation.system();
            var other = dev.casty.tests.telemetry.other.Buyer.class.getName();
            system.actor(OtherBuyerRef.spec()).ask(new Complain());
            BuyerRef.of(system, "ada").ask(new Buyer.Complain());
            BuyerRef.of(system, "bob").ask(new Buyer.Complain());
            system.actor(OtherBuyerRef.spec());
            simulation.runUntilIdle();

            assertThat(values(system, "casty.actors", other)).containsExactly(2.0);
            assertThat(values(system, "casty.messages", other)).containsExactly(1.0);
            assertThat(values(system, "casty.messages", Buyer.class.getName())).containsExactly(2.0);
            assertThat(count("casty.actor.starts", other)).isOne();
            assertThat(count("casty.actor.starts", Buyer.class.getName())).isEqualTo(2);
        });
    }
}
