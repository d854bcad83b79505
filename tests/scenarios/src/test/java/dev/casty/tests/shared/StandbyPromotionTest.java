package dev.casty.tests.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.casty.AskException;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Depth;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three nodes transfer money while a real PostgreSQL primary fails and its standby is promoted. */
@Slow
@Rotating
class StandbyPromotionTest {
    private static final int PROMOTIONS = Depth.of(1, 1, 20);
    private static final int NODES = 3;
    /** More than the clients can have in flight, so that some of them start and end within a phase. */
    private static final int TRANSFERS_PER_PHASE = 30;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<ClusterSystem> nodes = new ArrayList<>();
    private ReplicatedDatabase database;

    @BeforeEach
    void requirePostgres() {
        TestSchema.assumeInstalled();
    }

    @AfterEach
    void stop() {
        nodes.parallelStream().forEach(ClusterSystem::close);
        if (database != null) {
            database.close();
        }
    }

    private void start(String... settings) throws ReflectiveOperationException {
        database = new ReplicatedDatabase(settings);
        for (int i = 0; i < NODES; i++) {
            // These two also bound the stall of a wallet that moves twice in quick succession.
            var config = PatientCluster.config()
                    .lease(Duration.ofSeconds(2))
                    .quorumTimeout(Duration.ofSeconds(2))
                    .journal(database.journal());
            nodes.add(ClusterSystem.start(config.build()));
        }
    }

    @Test
    void aLaggingStandbyLosesWholeTransfersAndEveryNodeLogsIt() throws Exception {
        start();
        for (int promotion = 1; promotion <= PROMOTIONS; promotion++) {
            try (var warnings = new CapturedLog(Level.WARN, "dev.casty.cluster.ownership")) {
                var acknowledged = transferDuringFailover(true);
                var stored = settledTransfers();

                assertThat(stored.containsAll(acknowledged))
                        .as("whether promotion %d has kept all acknowledged transfers", promotion)
                        .isFalse();
                for (var node : nodes) {
                    assertThat(warnings.messages())
                            .anyMatch(each -> each.startsWith(node.nodeId() + ":") && each.contains("lost commits"));
                }
            }
        }
    }

    @Test
    void aSynchronousStandbyLosesNoAcknowledgedTransfer() throws Exception {
        start("synchronous_standby_names=*");
        var acknowledged = new HashSet<Long>();
        for (int promotion = 1; promotion <= PROMOTIONS; promotion++) {
            acknowledged.addAll(transferDuringFailover(false));

            assertThat(settledTransfers()).as("after promotion %d", promotion).containsAll(acknowledged);
        }
    }

    /** Returns the ids of the acknowledged transfers. */
    private Set<Long> transferDuringFailover(boolean lags) throws Exception {
        var load = new TransferLoad(nodes);
        try (load) {
            load.awaitMore(TRANSFERS_PER_PHASE);
            if (lags) {
                database.interruptReplication();
                load.awaitMore(TRANSFERS_PER_PHASE);
            }
            database.failOver();
            load.awaitMore(TRANSFERS_PER_PHASE);
        }
        return load.acknowledged();
    }

    /** Waits until every transfer that was debited is credited exactly once and no other, and returns their ids. */
    private Set<Long> settledTransfers() {
        var ids = new AtomicReference<Set<Long>>();
        await().atMost(TIMEOUT).ignoreExceptionsInstanceOf(AskException.class).untilAsserted(() -> {
            var statements = IntStream.range(0, TransferLoad.WALLETS)
                    .mapToObj(each ->
                            TransferLoad.wallet(nodes.get(each % NODES), each).ask(new AuditedWallet.Audit()))
                    .toList();
            var sent = statements.stream()
                    .flatMap(each -> each.sent().stream())
                    .sorted()
                    .toList();
            var received = statements.stream()
                    .flatMap(each -> each.received().stream())
                    .sorted()
                    .toList();

            assertThat(statements.stream()
                            .mapToLong(AuditedWallet.Statement::balance)
                            .sum())
                    .isEqualTo(TransferLoad.WALLETS * AuditedWallet.OPENING_BALANCE);
            assertThat(received).isEqualTo(sent).doesNotHaveDuplicates();
            ids.set(Set.copyOf(sent));
        });
        return ids.get();
    }
}
