package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.authority.Authority;
import dev.casty.depth.PgBouncer;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.testkit.contract.AuthorityRule;
import dev.casty.testkit.contract.JournalRule;
import dev.casty.testkit.contract.SharedJournalRule;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The journal behind PgBouncer in transaction mode. */
@Slow
class PoolerTest {
    private static PgBouncer pooler;

    private final Sql pooled = new Sql(pooler.url(), TestDatabase.schema());
    private final Sql direct = new Sql(TestDatabase.url(), pooled.schema());

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        pooler = new PgBouncer(TestDatabase.url(), directory);
    }

    @AfterAll
    static void stop() {
        if (pooler != null) {
            pooler.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void obeysTheRule(JournalRule rule) {
        rule.check(pooled.journal());
    }

    @ParameterizedTest
    @EnumSource
    void obeysTheRule(SharedJournalRule rule) {
        rule.check(pooled.journal());
    }

    @ParameterizedTest
    @EnumSource
    void obeysTheRule(AuthorityRule rule) {
        try (var journal = pooled.journal().openShared()) {
            rule.check(Authority.in(journal));
        }
    }

    @Test
    void otherClientsSeeNoSettingsOrStatementsOfTheJournal() {
        try (var open = pooled.journal().open()) {
            for (int i = 1; i <= 20; i++) {
                append(open, "/a", i, Kind.CHANGE, "x").join();
            }

            assertThat(Stream.generate(() -> pooled.value("SELECT current_setting('enable_seqscan') || ' ' ||"
                                    + " (SELECT count(*) FROM pg_prepared_statements)"))
                            .limit(PgBouncer.SERVER_CONNECTIONS))
                    .containsOnly("on 0");
        }
    }

    @Test
    void olderTablesAreUpgradedAtStartup() {
        direct.createTables(2);

        try (var open = pooled.journal().open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            assertThat(open.read("/a").entries()).hasSize(1);
        }
        assertThat(direct.value("SELECT max(version) FROM $.casty_version")).isEqualTo("4");
    }

    @Test
    void requestsAreStoredErasedAndExpired() {
        try (var open = pooled.journal().open()) {
            Requests.answer(open, 1, Requests.row("/a", "one", "paid", 1000)).join();
            assertThat(Requests.reply(Requests.find(open, "/a", "one"))).isEqualTo("paid");
            Requests.of(open).erase("/a");
            assertThat(Requests.reply(Requests.find(open, "/a", "one"))).isEqualTo("erased");
            Requests.of(open).startExpiry(() -> 1000);
            Eventually.holds(() -> assertThat(Requests.find(open, "/a", "one")).isEmpty());
        }
    }

    @Test
    void theBackendOfAnAbandonedTransactionIsTerminated() throws SQLException {
        try (var open = pooled.journal().timeout(Duration.ofSeconds(3)).open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            try (var lock = direct.hold("SELECT FROM $.casty_actor FOR UPDATE")) {
                assertThatThrownBy(
                                () -> append(open, "/a", 2, Kind.CHANGE, "two").join())
                        .hasCauseInstanceOf(JournalUnavailableException.class);

                Eventually.holds(() -> assertThat(open.obstacle()).isEmpty());
                lock.rollback();
            }
            assertThat(open.read("/a").sequence()).isEqualTo(1);
        }
    }
}
