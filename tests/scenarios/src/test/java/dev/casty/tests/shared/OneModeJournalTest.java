package dev.casty.tests.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shared journal that doesn't declare that it supports both modes refuses the states of the other mode. */
class OneModeJournalTest {
    private final FailingReadsJournal journal = new FailingReadsJournal(new SharedMemoryJournal());

    private ActorSystem start(boolean isClustered) {
        return isClustered
                ? ClusterSystem.start(PatientCluster.config().journal(journal).build())
                : ActorSystem.builder()
                        .journal(journal)
                        .askTimeout(Duration.ofMinutes(1))
                        .build();
    }

    private static LedgerRef ledger(ActorSystem system, String name) {
        return system.actor(name, LedgerRef.spec());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anActorDoesNotStartEmptyWhenTheClusterIsSwitchedOnOrOff(boolean wasClustered) {
        try (var system = start(wasClustered)) {
            ledger(system, "ada").ask(new Ledger.Book(1));
        }

        try (var system = start(!wasClustered)) {
            assertThatThrownBy(() -> ledger(system, "ada").ask(new Ledger.Book(2)))
                    .hasStackTraceContaining("this journal doesn't support both modes");
            assertThat(ledger(system, "new").ask(new Ledger.All())).isEmpty();
        }

        try (var system = start(wasClustered)) {
            assertThat(ledger(system, "ada").ask(new Ledger.All())).containsExactly(1L);
        }
    }

    @Test
    void aSingletonDoesNotStartEmptyWithoutItsCluster() {
        try (var system = start(true)) {
            system.actor("ada", LedgerRef.spec().scope(ClusterScope.singleton()))
                    .ask(new Ledger.Book(1));
        }

        try (var system = start(false)) {
            assertThatThrownBy(() -> ledger(system, "ada").ask(new Ledger.All()))
                    .hasStackTraceContaining("shared:/$ada");
        }
    }

    @Test
    void theCheckForAStandaloneStateIsRetriedAfterAnOutage() {
        try (var system = start(false)) {
            ledger(system, "ada").ask(new Ledger.Book(1));
        }

        try (var system = start(true)) {
            journal.failReads("/new", 2);
            journal.failReads("/ada", 2);

            assertThat(ledger(system, "new").ask(new Ledger.Book(2))).isOne();
            assertThatThrownBy(() -> ledger(system, "ada").ask(new Ledger.Book(2)))
                    .hasStackTraceContaining("its state is stored as /ada");
            assertThat(journal.remainingFailures()).isEmpty();
        }
    }
}
