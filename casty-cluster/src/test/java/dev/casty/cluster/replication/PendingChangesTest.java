package dev.casty.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.Consistency;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingChangesTest {
    private final List<String> told = new ArrayList<>();
    private final PendingChanges pending = new PendingChanges();

    private final class Noted implements Receipt {
        private final String name;

        Noted(String name) {
            this.name = name;
        }

        @Override
        public void safe() {
            told.add(name + " is safe");
        }

        @Override
        public void failed(JournalException cause) {
            told.add(cause.getMessage());
        }
    }

    private void add(long position, String key, long now) {
        pending.add(position, key, now, new Noted(key));
    }

    @Test
    void writesAreAcknowledgedInOrderUpToTheDurablePosition() {
        add(1, "/a", 0);
        add(2, "/b", 0);
        add(3, "/c", 0);

        pending.acknowledge(2);

        assertThat(told).containsExactly("/a is safe", "/b is safe");
        assertThat(pending.isEmpty()).isFalse();
    }

    @Test
    void writesOfThePreviousEpochAreAcknowledgedWithTheInitialSync() {
        var next = new PendingChanges();
        add(7, "/a", 0);

        next.takeOver(pending, 100);
        assertThat(next.hasOlderThan(100)).as("their timeout restarts").isFalse();
        next.acknowledge(0);

        assertThat(told).containsExactly("/a is safe");
        assertThat(pending.isEmpty()).isTrue();
    }

    @Test
    void aFailedWriteReportsAnUnknownOutcome() {
        add(1, "/a", 0);

        pending.refuse(Shard.of(Consistency.QUORUM, 3, "/a"), "its lease has expired");

        assertThat(told)
                .singleElement()
                .asString()
                .startsWith("the last write of /a may or may not have been stored: its node gave up");
    }
}
