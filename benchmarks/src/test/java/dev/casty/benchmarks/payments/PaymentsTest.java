package dev.casty.benchmarks.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.Subject;
import dev.casty.testkit.postgres.PostgresServer;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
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
            for (var subject : List.of(Subject.TRANSACTION, Subject.UPSERT, Subject.CASTY)) {
                var deployment = PaymentTraffic.deploy(subject, database.newSchema(), folder, ACCOUNTS);
                fill(deployment);
                payAndAudit(deployment);
            }
        }
    }

    private static void fill(Deployment deployment) throws Exception {
        try (var traffic = new PaymentTraffic(deployment, ACCOUNTS);
                var database = DriverManager.getConnection(deployment.url())) {
            traffic.payInRing(PaymentLoad.TRANSFER, ACCOUNTS);
            assertThat(traffic.audit(database)).isZero();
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
        try (var traffic = new PaymentTraffic(deployment, ACCOUNTS);
                var database = DriverManager.getConnection(deployment.url())) {
            for (var load : PaymentLoad.values()) {
                traffic.payAtRandom(0, load, ACCOUNTS);
            }

            assertThat(traffic.audit(database)).isZero();
            assertThat(traffic.completed()).isEqualTo(PaymentLoad.values().length);
            var expected = traffic.expected();
            expected.add(Payment.of(PaymentLoad.DEPOSIT, 0, 1));
            expected.add(Payment.of(PaymentLoad.WALLET, 0, 1));
            assertThat(expected.countWrongAccounts(traffic.node(), database)).isOne();
            assertThat(expected.countWrongWallets(traffic.node())).isEqualTo(2);
        }
    }

    @Test
    void oneGoodSecondEndsNeitherTheWarmUpNorTheClimbToTheWarmRate() {
        var curve = new WarmUpCurve();
        IntStream.range(0, 10).forEach(second -> curve.add(100, 1));
        curve.add(1_000, 0);
        assertThat(curve.isCompilerIdle()).isFalse();

        IntStream.range(0, 4).forEach(second -> curve.add(1_000, 0));

        assertThat(curve.isCompilerIdle()).isTrue();
        assertThat(curve.secondsTo80Percent()).isEqualTo(13);
    }
}
