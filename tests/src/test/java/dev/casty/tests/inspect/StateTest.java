package dev.casty.tests.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.inspect.StateField;
import dev.casty.inspect.StateHistory;
import dev.casty.inspect.StateHistory.Step;
import dev.casty.inspect.Value;
import dev.casty.inspect.Value.Entries;
import dev.casty.inspect.Value.Entry;
import dev.casty.inspect.Value.Items;
import dev.casty.inspect.Value.Literal;
import dev.casty.inspect.Value.Text;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests inspection of a durable actor's state and history. A running actor must answer within 500 ms, so that is done in virtual time. */
class StateTest {
    private static void with(Journal journal, BiConsumer<ActorSystem, TillRef> test) {
        try (var system = ActorSystem.builder().journal(journal).build()) {
            test.accept(system, system.actor("till", TillRef.spec()));
        }
    }

    private static Entry entry(String key, Value value) {
        return new Entry(new Text(key, 0), value);
    }

    @Test
    void theFieldsOfADurableActorAreReadable() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.system().actor("till", TillRef.spec()).ask(new Till.Sell("pen", new BigDecimal("2.50")));

            var report = sim.system().inspector().actor("/till");
            sim.runUntilIdle();

            assertThat(report.resultNow().orElseThrow().state())
                    .containsExactly(
                            new StateField(
                                    "sold",
                                    "Map<String, BigDecimal>",
                                    new Entries(List.of(entry("pen", new Literal("2.50"))), 0)),
                            new StateField("opened", "Instant", new Literal("1970-01-01T00:00:00Z")),
                            new StateField("notes", "Collection<String>", new Items(List.of(), 0)));
        });
    }

    @Test
    void aLargeCollectionIsTruncated() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var till = sim.system().actor("till", TillRef.spec());
            for (int i = 0; i < 20_000; i++) {
                till.send(new Till.Note("note " + i));
            }
            till.ask(new Till.Note("the last one"));
            var report = sim.system().inspector().actor("/till");
            sim.runUntilIdle();

            var notes =
                    (Items) report.resultNow().orElseThrow().state().getLast().value();
            assertThat(notes.values()).hasSize(100).startsWith(new Text("note 0", 0));
            assertThat(notes.omitted()).isEqualTo(19_901);
        });
    }

    @Test
    void theHistoryHasAStepForEachJournalEntry() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var history = sellTwice(sim.system());
            sim.runUntilIdle();

            assertHasBothSales(history.resultNow().orElseThrow());
        });
    }

    @Test
    void anEditedCollectionShowsItsNulls() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var tally = sim.system().actor("tally", TallyRef.spec());
            Stream.of("a", "b", "c", null, "e").forEach(each -> tally.ask(new Tally.Count(each)));

            var history = sim.await(sim.system().inspector().history("/tally")).orElseThrow();
            var state = sim.await(sim.system().inspector().operations().state("/tally"))
                    .orElseThrow();

            for (var fields : List.of(history.steps().getLast().changed(), state.fields())) {
                assertThat(fields)
                        .hasSize(3)
                        .allSatisfy(each -> assertThat(each.value().toString())
                                .contains(new Literal("null").toString(), new Text("e", 0).toString()));
            }
        });
    }

    @Test
    void aFileJournalHasTheSameHistory(@TempDir Path folder) {
        with(
                FileJournal.at(folder),
                (system, till) -> assertHasBothSales(sellTwice(system).join().orElseThrow()));
    }

    private static CompletableFuture<Optional<StateHistory>> sellTwice(ActorSystem system) {
        var till = system.actor("till", TillRef.spec());
        till.ask(new Till.Sell("pen", BigDecimal.ONE));
        till.ask(new Till.Sell("ink", BigDecimal.TWO));
        return system.inspector().history("/till");
    }

    private static void assertHasBothSales(StateHistory history) {
        assertThat(history.type()).isEqualTo(Till.class.getName());
        assertThat(history.steps()).extracting(Step::number).containsExactly(1L, 2L);
        assertThat(history.steps().getLast().changed())
                .containsExactly(new StateField(
                        "sold",
                        "Map<String, BigDecimal>",
                        new Entries(List.of(entry("pen", new Literal("1")), entry("ink", new Literal("2"))), 0)));
    }

    @Test
    void theHistoryRedactsSensitiveFieldsOfAnActorThatIsNotRunning() {
        var journal = new MemoryJournal();
        with(journal, (system, till) -> system.actor("safe", SafeRef.spec()).ask(new Safe.Lock("4711")));

        with(journal, (system, till) -> {
            var history = system.inspector().history("/safe").join().orElseThrow();

            assertThat(history.steps().getLast().changed())
                    .extracting(StateField::value)
                    .containsExactly(new Value.Hidden(), new Literal("true"));
        });
    }
}
