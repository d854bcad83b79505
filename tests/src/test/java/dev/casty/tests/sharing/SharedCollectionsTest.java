package dev.casty.tests.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.CapturedLog;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedCollectionsTest {
    /** Too large to be encoded after every message. */
    static final List<String> LINES =
            IntStream.range(0, 100).mapToObj(each -> "line number " + each).toList();

    @Test
    void aChangeThroughTheListOfAMessageIsStored() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var lines = new ArrayList<>(LINES);
            notebook(sim).ask(new Notebook.Adopt(lines));
            notebook(sim).ask(new Notebook.Add("through the field"));

            notebook(sim).ask(new Notebook.AddThrough(lines, "through the message"));
            sim.crash();

            assertThat(notebook(sim).ask(new Notebook.Read())).endsWith("through the field", "through the message");
        });
    }

    @Test
    void aSharedListStaysInItsFieldAfterARefusal() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var lines = new ArrayList<>(LINES);
            notebook(sim).ask(new Notebook.Adopt(lines));

            assertThatThrownBy(() -> notebook(sim).ask(new Notebook.AddAndRefuse("undone")))
                    .hasMessageContaining("refused");

            assertThat(lines).isEqualTo(LINES);
            assertThat(notebook(sim).ask(new Notebook.Holds(lines))).isTrue();
            notebook(sim).ask(new Notebook.AddThrough(lines, "kept"));
            sim.crash();
            assertThat(notebook(sim).ask(new Notebook.Read())).isEqualTo(lines);
        });
    }

    @Test
    void aListThatAnotherActorHasAdoptedIsStoredByBoth() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            notebook(sim).ask(new Notebook.RestartOwn());
            var borrower = NotebookRef.of(sim.system(), "borrower");
            borrower.ask(new Notebook.Adopt(notebook(sim).ask(new Notebook.Lend())));

            borrower.ask(new Notebook.Add("by the borrower"));
            assertThat(notebook(sim).ask(new Notebook.ReadOwn())).endsWith("by the borrower");
            sim.crash();

            assertThat(notebook(sim).ask(new Notebook.ReadOwn())).endsWith("by the borrower");
            assertThat(NotebookRef.of(sim.system(), "borrower").ask(new Notebook.Read()))
                    .endsWith("by the borrower");
        });
    }

    @Test
    void aListThatOneAskOfATransactionCreatesAndTheNextOneSharesIsStillTracked() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var notebook = notebook(sim);
            sim.system().transaction(notebook).run(tx -> {
                notebook.within(tx).ask(new Notebook.RestartOwn());
                notebook.within(tx).ask(new Notebook.KeepOwn());
            });

            notebook.ask(new Notebook.AddToKept("late"));
            sim.crash();

            assertThat(notebook(sim).ask(new Notebook.ReadOwn())).endsWith("late");
        });
    }

    @Test
    void onlyASharedListLosesItsWrapperAndOnlyUntilItIsRecovered() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            assertThat(notebook(sim).ask(new Notebook.GetWrapped())).isEqualTo(new Notebook.Wrapped(true, true));

            notebook(sim).ask(new Notebook.RestartOwn());
            notebook(sim).ask(new Notebook.Adopt(new ArrayList<>(LINES)));
            assertThat(notebook(sim).ask(new Notebook.GetWrapped())).isEqualTo(new Notebook.Wrapped(true, false));

            sim.crash();
            assertThat(notebook(sim).ask(new Notebook.GetWrapped())).isEqualTo(new Notebook.Wrapped(true, true));
        });
    }

    @Test
    void aNewListIsWrappedAlthoughAnotherHandlerOfItsFieldShares() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            notebook(sim).ask(new Notebook.Adopt(new ArrayList<>(LINES)));

            notebook(sim).ask(new Notebook.ClearIf(true));

            assertThat(notebook(sim).ask(new Notebook.GetWrapped()).shared()).isTrue();
        });
    }

    @Test
    void aSharedListIsNotTakenForThatOfALaterAskInItsTransaction() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var notebook = notebook(sim);
            sim.system().transaction(notebook).run(tx -> {
                notebook.within(tx).ask(new Notebook.Adopt(new ArrayList<>(LINES)));
                notebook.within(tx).ask(new Notebook.ClearIf(false));
            });

            assertThat(notebook.ask(new Notebook.GetWrapped()).shared()).isFalse();
        });
    }

    @Test
    void aListThatTheConstructorHasRegisteredStaysAttached() {
        try (var log = new CapturedLog()) {
            Simulation.run(1, new MemoryJournal(), sim -> {
                inbox(sim).ask(new Inbox.Receive("first", false));
                sim.crash();
                inbox(sim).ask(new Inbox.Receive("after recovery", false));
                assertThatThrownBy(() -> inbox(sim).ask(new Inbox.Receive("undone", true)))
                        .hasMessageContaining("refused");
                inbox(sim).ask(new Inbox.Receive("after a rollback", false));
                sim.crash();

                assertThat(inbox(sim).ask(new Inbox.Read()))
                        .containsExactly(
                                "first",
                                "after recovery",
                                "after a rollback",
                                "first",
                                "after recovery",
                                "after a rollback");
            });

            assertThat(log.messages()).noneMatch(each -> each.contains("which recovery has replaced"));
        }
    }

    @Test
    void theLogNamesALargeSharedList() {
        try (var log = new CapturedLog()) {
            Simulation.run(1, new MemoryJournal(), sim -> {
                notebook(sim).ask(new Notebook.Adopt(new ArrayList<>(Collections.nCopies(20_000, "line"))));
                notebook(sim).ask(new Notebook.Add("one more"));
            });

            assertThat(log.messages())
                    .filteredOn(each -> each.startsWith("To detect changes"))
                    .singleElement()
                    .asString()
                    .contains("20001 elements", Notebook.class.getName(), "Other code may refer to this collection");
        }
    }

    private static InboxRef inbox(Simulation sim) {
        return InboxRef.of(sim.system(), "first");
    }

    private static NotebookRef notebook(Simulation sim) {
        return NotebookRef.of(sim.system(), "first");
    }
}
