package dev.casty.tests.faults.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.history.Linearizability;
import dev.casty.testkit.history.Report;
import dev.casty.tests.faults.lab.Site.Incident;
import org.junit.jupiter.api.Test;

/** Tests how the clients' logs are interpreted. */
class ClientHistoryTest {
    private final ClientHistory answers = new ClientHistory();

    private void wrote(String... lines) {
        for (var each : lines) {
            answers.wrote("n0.1", each);
        }
    }

    private Report judge() {
        return Linearizability.check(answers.operations(answers.books()), new GuestbookModel());
    }

    @Test
    void aLostAcknowledgedWriteIsDetected() {
        wrote(
                "CLIENT-ASKED 10 a.1 book sign ada",
                "CLIENT-ANSWERED 20 a.1 ada",
                "CLIENT-ASKED 30 a.2 book read",
                "CLIENT-ANSWERED 40 a.2 ");
        assertThat(judge().isExplained()).isFalse();
    }

    @Test
    void anUnacknowledgedWriteMayOrMayNotTakeEffect() {
        wrote(
                "CLIENT-ASKED 10 a.1 book sign ada",
                "CLIENT-ASKED 11 b.1 book sign bob",
                "CLIENT-FAILED 12 b.1 AskTimeoutException false",
                "CLIENT-ASKED 30 a.2 book read",
                "CLIENT-ANSWERED 40 a.2 bob");
        assertThat(judge().isExplained()).isTrue();
    }

    @Test
    void aRejectedWriteMustNotTakeEffect() {
        wrote(
                "CLIENT-ASKED 10 a.1 book sign ada",
                "CLIENT-FAILED 20 a.1 OwnerUnavailableException true",
                "CLIENT-ASKED 30 a.2 book read",
                "CLIENT-ANSWERED 40 a.2 ada");
        assertThat(judge().isExplained()).isFalse();
    }

    @Test
    void aRetriedIdempotentWriteMustTakeEffectOnce() {
        wrote(
                "CLIENT-ASKED 10 a.1 book sign-once ada",
                "CLIENT-FAILED 20 a.1 QuorumUnavailableException false",
                "CLIENT-ASKED 30 a.2 book sign-once ada",
                "CLIENT-ANSWERED 40 a.2 ada ada");
        assertThat(judge().isExplained()).isFalse();
    }

    @Test
    void aSlowAskIsAViolationUnlessItsProcessWasPaused() {
        answers.happened(new Incident("n0.1", false, 0, 20_000_000_000L));
        wrote("CLIENT-ASKED 10 a.1 book read", "CLIENT-ANSWERED 20000000000 a.1 ");
        assertThat(answers.violations()).isEmpty();

        wrote("CLIENT-ASKED 20000000000 a.2 book read", "CLIENT-ANSWERED 30000000000 a.2 ");
        assertThat(answers.violations()).hasSize(1);
    }
}
