package dev.casty.cluster.replicated.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.shard.Shard;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingWritesTest {
    private final List<String> outcomes = new ArrayList<>();
    private final PendingWrites pending = new PendingWrites();

    private final class RecordingReceipt implements Receipt {
        private final String name;

        RecordingReceipt(String name) {
            this.name = name;
        }

        @Override
        public void safe() {
            outcomes.add(name + " is safe");
        }

        @Override
        public void failed(JournalException cause) {
            outcomes.add(cause.getMessage());
        }
    }

    private void add(long position, String key, long now) {
        pending.add(position, key, now, new RecordingReceipt(key));
    }

    @Test
    void writesAreAcknowledgedInOrderUpToTheDurablePosition() {
        add(1, "/a", 0);
        add(2, "/b", 0);
        add(3, "/c", 0);

        pending.acknowledge(2);

        assertThat(outcomes).containsExactly("/a is safe", "/b is safe");
        assertThat(pending.isEmpty()).isFalse();
    }

    @Test
    void writesOfThePreviousEpochAreAcknowledgedWithTheInitialSync() {
        var next = new PendingWrites();
        add(7, "/a", 0);

        next.takeOver(pending, 100);
        assertThat(next.hasOlderThan(100)).as("their timeout restarts").isFalse();
        next.acknowledge(0);

        assertThat(outcomes).containsExactly("/a is safe");
        assertThat(pending.isEmpty()).isTrue();
    }

    @Test
    void aFailedWriteReportsAnUnknownOutcome() {
        add(1, "/a", 0);

        pending.failAll(new Shard(Consistency.QUORUM, 3, 0), "its lease has expired");

        assertThat(outcomes)
                .singleElement()
                .asString()
                .startsWith("the last write of /a may or may not have been stored: its node gave up");
    }
}
