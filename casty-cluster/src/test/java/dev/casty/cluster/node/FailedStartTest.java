package dev.casty.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.JoinTimeoutException;
import dev.casty.cluster.NodeAddress;
import dev.casty.depth.FreePorts;
import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A node that fails to start leaves no threads running, and releases what the next attempt needs. */
class FailedStartTest {
    private final int port = FreePorts.reserve();

    private ClusterConfig.Builder config() {
        return ClusterConfig.local().port(port);
    }

    private void assertNothingLeaked() {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                        .filteredOn(each -> each.getName().startsWith("127.0.0.1:" + port))
                        .isEmpty());
        ClusterSystem.start(config().build()).close();
    }

    @Test
    void nothingLeaksIfTheJournalIsInUse() {
        var journal = new MemoryJournal();
        try (var user = journal.open()) {
            assertThatThrownBy(
                            () -> ClusterSystem.start(config().journal(journal).build()))
                    .isInstanceOf(JournalException.class);

            assertNothingLeaked();
            assertThat(user.keys()).isEmpty();
        }
    }

    @Test
    void nothingLeaksIfTheJournalCannotBeRead() {
        var journal = new Unreadable();
        assertThatThrownBy(() -> ClusterSystem.start(config().journal(journal).build()))
                .isInstanceOf(JournalException.class)
                .hasMessage("unreadable");

        assertNothingLeaked();
        assertThat(journal.closed).isTrue();
    }

    @Test
    void nothingLeaksIfNoSeedIsRunning() {
        assertThatThrownBy(() -> ClusterSystem.start(config().seeds("127.0.0.1:1")
                        .joinTimeout(Duration.ofMillis(100))
                        .build()))
                .isInstanceOf(JoinTimeoutException.class);

        assertNothingLeaked();
    }

    @Test
    void nothingLeaksIfTheClusterRejectsTheNode() {
        try (var other = ClusterSystem.start(
                ClusterConfig.local().port(0).clusterId("another").build())) {
            // The node is one of its own seeds, so it would start alone if no other node responded.
            assertThatThrownBy(() ->
                            ClusterSystem.start(config().seeds(other.address(), new NodeAddress("127.0.0.1", port))
                                    .joinTimeout(Duration.ofSeconds(2))
                                    .build()))
                    .isInstanceOf(JoinTimeoutException.class)
                    .hasMessageContaining(other.address() + ": other cluster")
                    .hasMessageContaining("nodes of one cluster need the same cluster id");
        }
        assertNothingLeaked();
    }

    private static final class Unreadable implements Journal, OpenJournal {
        private boolean closed;

        @Override
        public OpenJournal open() {
            return this;
        }

        @Override
        public CompletableFuture<Stored> readAsync(String key) {
            return CompletableFuture.failedFuture(new JournalException("unreadable"));
        }

        @Override
        public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
            receipt.failed(new JournalException("unreadable"));
        }

        @Override
        public Set<String> keys() {
            return Set.of();
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
