package dev.casty.tests.collections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.math.BigDecimal;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StateHazardsTest {
    private static final class Names extends ArrayList<String> {
        private static final long serialVersionUID = 1;
    }

    /** Extends an abstract class, as the collections of Guava and Kotlin do. */
    private static final class LibraryList extends AbstractList<String> {
        @Override
        public String get(int index) {
            return "a";
        }

        @Override
        public int size() {
            return 1;
        }
    }

    @Test
    void aCollectionThatIsStoredTwiceIsReported() {
        assertReports("the field names and the field current share", state -> state.current = state.names);
        assertReports("the field keys and the field groups share", state -> {
            state.keys.add("a");
            state.groups.put("all", state.keys);
        });
    }

    @Test
    void aViewOfAnotherFieldIsReported() {
        assertReports("keys holds a view", state -> state.keys = state.totals.keySet());
        assertReports("current holds a view", state -> state.current = state.names.subList(0, 1));
    }

    @Test
    void anOrderThatRecoveryLosesIsReported() {
        assertReports("totals holds a java.util.TreeMap", state -> state.totals = new TreeMap<>());
        assertReports("groups holds a java.util.TreeSet", state -> state.groups.put("a", new TreeSet<>()));
        assertReports("eviction rule is not stored", state -> state.totals = new Archive.Recent());
    }

    @Test
    void aSubclassIsReported() {
        assertReports("Names, of which only the elements are stored", state -> state.current = new Names());
    }

    @Test
    void aValueThatChangesWhenDecodedIsReported() {
        assertReports("Round, which changes when it is decoded", state -> state.rounds.add(new Archive.Round(1)));
    }

    @Test
    void aLargeStateIsStillAuditedAfterManyCommits() {
        var warnings = warningsAfter(1_000, state -> {
            state.names.addAll(Collections.nCopies(20, "a"));
            if (state.changes == 700) {
                state.groups.put("a", new TreeSet<>());
            }
        });

        assertThat(warnings).hasSize(1);
    }

    @Test
    void unmodifiableCollectionsMayBeShared() {
        for (var list :
                List.of(List.of("a"), Collections.unmodifiableList(new ArrayList<>(List.of("a"))), new LibraryList())) {
            assertSilent(state -> {
                state.names = list;
                state.current = list;
            });
        }
    }

    @Test
    void anOrderThatRecoveryRestoresIsNotReported() {
        assertSilent(state -> {
            state.ranked.put("a", 1L);
            state.recent = new Archive.Recent();
            state.sortedGroups.put("a", new TreeSet<>(state.names));
            state.groups.put("headers", new TreeSet<>(String.CASE_INSENSITIVE_ORDER));
            state.groups.put("hashed", new HashSet<>(state.names));
        });
    }

    @Test
    void recordsMayShareAList() {
        var order = new Archive.Order(new ArrayList<>(List.of("a")), Set.of("b", "a"), new BigDecimal("1.50"));

        assertSilent(state -> state.orders.add(order));
    }

    @Test
    void aViewOfACollectionOutsideTheStateIsNotReported() {
        assertSilent(state -> state.names = state.names.subList(0, 1));
        assertSilent(state -> {
            state.keys = ConcurrentHashMap.newKeySet();
            state.keys.addAll(state.names);
        });
    }

    private static void assertReports(String text, Consumer<Archive> script) {
        assertThat(warningsAfter(1, script)).singleElement().asString().contains(text);
    }

    private static void assertSilent(Consumer<Archive> script) {
        assertThat(warningsAfter(3, script)).isEmpty();
    }

    private static List<String> warningsAfter(int commits, Consumer<Archive> script) {
        var warnings = new ArrayList<String>();
        Simulation.run(1, new MemoryJournal(), sim -> {
            var archive = sim.system().actor("archive", ArchiveRef.spec(script));
            for (int commit = 1; commit <= commits; commit++) {
                assertThat(archive.ask(new Archive.Change())).isEqualTo(commit);
            }
            sim.system().health().reasons().forEach(each -> warnings.add(each.text()));
        });
        return warnings;
    }
}
