package dev.casty.tests.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterSystem;
import dev.casty.inspect.JournalSummary;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.SharedJournal;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.tests.patience.PatientCluster;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class JournalOverviewTest {
    private static final long STATES = 100_000_000;

    /** Claims to have too many keys to list them. */
    private static final class HugeJournal implements SharedJournal {
        @Override
        public OpenJournal open() {
            return openShared();
        }

        @Override
        public OpenSharedJournal openShared() {
            var journal = new SharedMemoryJournal().openShared();
            return (OpenSharedJournal) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {OpenSharedJournal.class}, (proxy, method, args) -> {
                        if (method.getName().equals("keys") && args == null) {
                            throw new AssertionError("all keys were loaded");
                        }
                        return method.getName().equals("countStates")
                                ? CompletableFuture.completedFuture(STATES)
                                : method.invoke(journal, args);
                    });
        }
    }

    @Test
    void aNodeStartsAndCountsItsActorsWithoutLoadingTheirKeys() {
        try (var node = ClusterSystem.start(
                PatientCluster.config().journal(new HugeJournal()).build())) {
            assertThat(node.inspector().journal().join().map(JournalSummary::states))
                    .contains(STATES);
        }
    }
}
