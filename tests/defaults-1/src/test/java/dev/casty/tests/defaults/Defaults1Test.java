package dev.casty.tests.defaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.SystemEvent;
import dev.casty.depth.CapturedLog;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Defaults1Test {
    private final AtomicInteger failures = new AtomicInteger();
    private final List<Object> deadLetters = new ArrayList<>();

    private void run(Consumer<Simulation> test) {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            simulation.provide(AtomicInteger.class, failures);
            simulation
                    .system()
                    .events()
                    .subscribe(SystemEvent.DeadLetter.class, each -> deadLetters.add(each.message()));
            test.accept(simulation);
        });
    }

    private static TillRef till(Simulation simulation, String name) {
        return TillRef.of(simulation.system(), name);
    }

    @Test
    void aFailingDeliveryIsDeadLetteredAfterThreeAttemptsAndLaterOnesContinue() {
        run(simulation -> {
            till(simulation, "a").ask(new Till.Forward("b", List.of(1, -2, 3)));
            simulation.advance(Duration.ofSeconds(10));

            assertThat(till(simulation, "b").ask(new Till.Booked())).containsExactly(1, 3);
            assertThat(deadLetters).containsExactly(new Till.Book(-2));
            assertThat(failures).hasValue(3);
        });
    }

    @Test
    void aRefusalCommitsTheChangeOfItsHandlerBeforeItIsAnswered() {
        run(simulation -> {
            simulation.slowDisk(Duration.ofMillis(5), Duration.ofMillis(5));

            assertThatThrownBy(() -> till(simulation, "a").ask(new Till.Refuse(7)))
                    .hasRootCauseMessage("unwanted");
            simulation.crash();

            assertThat(TillRef.find(simulation.system(), "a").orElseThrow().ask(new Till.Booked()))
                    .containsExactly(7);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedDeliveryOrCompensationCountsAsHandled(boolean isCompensation) {
        try (var log = new CapturedLog()) {
            run(simulation -> {
                till(simulation, "a").ask(new Till.ForwardRefused("b", isCompensation));
                simulation.advance(Duration.ofMinutes(2));

                assertThat(till(simulation, "b").ask(new Till.Booked())).containsExactly(1);
                assertThat(deadLetters).containsExactly(new Till.Refuse(1));
            });
            assertThat(log.lines())
                    .filteredOn(line -> line.startsWith("WARN"))
                    .singleElement()
                    .asString()
                    .contains("unwanted", "counts as handled")
                    .doesNotContain("stored dead letters");
        }
    }

    @Test
    void theOldestRequestIdIsEvictedWithAWarning() {
        try (var log = new CapturedLog()) {
            run(simulation -> IntStream.rangeClosed(0, 10_001)
                    .forEach(id -> till(simulation, "a").once("id " + id).ask(new Till.Book(1))));

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("before their retention time has passed"))
                    .singleElement()
                    .asString()
                    .startsWith("WARN")
                    .contains("@RequestRetention");
        }
    }
}
