package dev.casty.tests.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.depth.Slow;
import dev.casty.journal.OpenJournal;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.tests.patience.PatientCluster;
import org.junit.jupiter.api.Test;

/** An actor's first entry records how to create it. A journal that doesn't detect lost commits may lose that entry. */
@Slow
class LostFirstEntryTest {
    private static final String KEY = "shared:/ada";

    private final SharedMemoryJournal journal = new SharedMemoryJournal();
    private final OpenJournal open = journal.openShared();

    private ClusterSystem start() {
        return ClusterSystem.start(PatientCluster.config().journal(journal).build());
    }

    private static LedgerRef ledger(ClusterSystem node) {
        return node.actor("ada", LedgerRef.spec().scope(ClusterScope.cluster()));
    }

    /** Only an entry with a spec starts with a byte other than zero. */
    private boolean recordsSpec() {
        return open.read(KEY).entries().getFirst().payload()[0] != 0;
    }

    @Test
    void theNextChangeRecordsTheSpecAgain() {
        try (var node = start()) {
            var ledger = ledger(node);
            ledger.ask(new Ledger.Book(1));
            Tampering.delete(open, KEY);
            assertThatThrownBy(() -> ledger.ask(new Ledger.Book(2))).isInstanceOf(AskException.class);

            ledger.ask(new Ledger.Book(3));
            assertThat(recordsSpec()).isTrue();
            ledger.ask(new Ledger.Book(4));
        }
        try (var node = start()) {
            assertThat(ledger(node).ask(new Ledger.All())).containsExactly(3L, 4L);
        }
    }

    @Test
    void aSpawnOfTheRightClassRepairsAStateWithoutASpec() {
        try (var node = start()) {
            ledger(node).ask(new Ledger.Book(1));
            ledger(node).ask(new Ledger.Book(2));
        }
        var entries = open.read(KEY).entries();
        Tampering.delete(open, KEY);
        entries.stream().skip(1).forEach(each -> Tampering.append(open, KEY, each));
        assertThat(recordsSpec()).isFalse();

        try (var node = start()) {
            PurseRef other = node.actor("ada", PurseRef.spec().scope(ClusterScope.cluster()));
            assertThatThrownBy(() -> other.ask(new Purse.Balance())).isInstanceOf(UnknownTypeException.class);
        }
        try (var node = start()) {
            assertThat(ledger(node).ask(new Ledger.All())).containsExactly(1L, 2L);
            assertThat(recordsSpec()).isTrue();
        }
    }
}
