package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import org.junit.jupiter.api.Test;

/** Tests how many bytes a read takes on the network. As text, a state has two hexadecimal digits per byte. */
class StateTransferTest {
    private static final long STATE_BYTES = 100_000;

    @Test
    void aNewConnectionReceivesStatesInBinaryFromItsSecondRead() {
        assertThat(bytesOfSecondRead("")).isBetween(STATE_BYTES, STATE_BYTES * 3 / 2);
    }

    @Test
    void namedStatementsStayOffIfTheUrlDisablesThem() {
        assertThat(bytesOfSecondRead("&prepareThreshold=0")).isGreaterThan(2 * STATE_BYTES);
    }

    private static long bytesOfSecondRead(String urlOptions) {
        try (var proxy = new FaultyProxy(TestDatabase.url());
                var journal = PostgresJournal.at(proxy.url() + urlOptions)
                        .schema(TestDatabase.schema())
                        .readers(1)
                        .open()) {
            append(journal, "/a", 1, Kind.CHANGE, "x".repeat((int) STATE_BYTES)).join();
            journal.read("/a");
            long before = proxy.responseBytes();
            assertThat(journal.read("/a").entries()).hasSize(1);
            return proxy.responseBytes() - before;
        }
    }
}
