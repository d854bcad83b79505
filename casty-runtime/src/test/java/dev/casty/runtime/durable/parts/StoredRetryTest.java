package dev.casty.runtime.durable.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.actor.retry.AttemptHistory;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredRetryTest {
    private static final long MILLI = 1_000_000;
    private static final StoredMessage BILL = new StoredMessage("Bill", ".", new byte[] {0});

    /** Stored at the time 1,000, with 50 ms left to wait. */
    private static final StoredRetry RETRY = new StoredRetry(
            Reminders.failureKey("bill"),
            "/invoice",
            "Bill",
            "declined",
            42,
            1_000,
            new AttemptHistory(2, 1, -30 * MILLI, -20 * MILLI, 50 * MILLI, false));

    @Test
    void theBackoffRunsWhileTheActorIsAwayButDoesNotGrowIfTheClockIsSetBack() {
        assertThat(RETRY.attemptsAt(7, 1_020).waitNanos(7)).isEqualTo(30 * MILLI);
        assertThat(RETRY.attemptsAt(7, 0).waitNanos(7)).isEqualTo(50 * MILLI);
    }

    @Test
    void aReminderThatWasSetSinceInheritsNoRetry() {
        var parts = new StateParts();
        parts.reminders().set("bill", 900, 0, false, BILL);
        parts.outbox().storeRetries(List.of(RETRY));
        assertThat(parts.retries()).containsExactly(RETRY);

        parts.reminders().set("bill", 2_000, 0, false, BILL);

        assertThat(parts.retries()).isEmpty();
    }
}
