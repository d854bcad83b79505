package dev.casty.benchmarks.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Subject;
import dev.casty.testkit.postgres.PostgresServer;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PaymentsTest {
    private static final int ACCOUNTS = 5;
    private static final int STORED_IDS = 100;

    @TempDir
    Path folder;

    @Test
    void everyLoadPassesTheAuditOnAFilledTableOfIds() throws Exception {
        assumeTrue(PostgresServer.isInstalled(), PostgresServer.MISSING);
        try (var database = Database.open(null, "fsync=off")) {
            for (var subject : List.of(Subject.TRANSACTION, Subject.CASTY)) {
                var deployment = PaymentTraffic.deploy(subject, database.newSchema(), folder, ACCOUNTS);
                fill(deployment);
                payAndAudit(deployment);
            }
        }
    }

    private static void fill(Deployment deployment) throws Exception {
        try (var traffic = new PaymentTraffic(deployment, ACCOUNTS)) {
            traffic.payInRing();
            traffic.awaitCredits();
        }
        StoredIds.fill(deployment, STORED_IDS, STORED_IDS, Duration.ofMinutes(1));

        try (var connection = DriverManager.getConnection(deployment.url());
                var statement = connection.createStatement();
                var count = statement.executeQuery("SELECT count(*) FROM " + StoredIds.table(deployment.subject()))) {
            count.next();
            assertThat(count.getLong(1)).isEqualTo(ACCOUNTS + 2 * STORED_IDS);
        }
    }

    private static void payAndAudit(Deployment deployment) throws Exception {
        try (var traffic = new PaymentTraffic(deployment, ACCOUNTS)) {
            for (var load : PaymentLoad.values()) {
                traffic.payAtRandom(0, load);
            }
            traffic.awaitCredits();

            assertThat(traffic.completed()).isEqualTo(PaymentLoad.values().length);
            var balances = new ArrayList<>(traffic.expectedBalances());
            assertThat(traffic.countWrong(balances)).isZero();
            balances.set(0, balances.getFirst() + 1);
            assertThat(traffic.countWrong(balances)).isOne();
        }
    }

    @Test
    void rowCountsThatArePublishedLateHardlyDistortTheRowsPerPayment() {
        // Five rows per payment are published at every fifth sample, so the last sample lacks an eighth of them.
        var samples = LongStream.range(0, 35)
                .mapToObj(i -> new DatabaseCounters(1_000 * i, 0, 5_000 * (i - i % 5), 0, 0))
                .toList();

        assertThat(DatabaseCounters.perPayment(samples, DatabaseCounters::rows)).isCloseTo(5, within(0.1));
    }
}
