package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.depth.Slow;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.SystemListener;
import dev.casty.testkit.postgres.PostgresServer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that durable actors work with PostgreSQL as they do with files. */
@Slow
class ActorsTest {
    @Test
    void actorsRecoverTheirState() {
        var journal = TestDatabase.journal();
        try (var system = ActorSystem.builder().journal(journal).build()) {
            for (int i = 0; i < 100; i++) {
                AccountRef account = system.actor("account-" + i % 10, AccountRef.spec());
                account.send(new Account.Pay(i));
            }
        }
        try (var system = ActorSystem.builder().journal(journal).build()) {
            long sum = IntStream.range(0, 10)
                    .mapToObj(each -> system.actor("account-" + each, AccountRef.spec()))
                    .mapToLong(each -> each.ask(new Account.Balance()))
                    .sum();
            assertThat(sum).isEqualTo(99 * 100 / 2);
        }
    }

    @Test
    void passivationWritesNothing() {
        var sql = new Sql();
        var passivations = new AtomicInteger();
        try (var system = ActorSystem.builder()
                .journal(sql.journal())
                .askTimeout(Eventually.LIMIT)
                .build()) {
            system.listen(new SystemListener() {
                @Override
                public void actorStopped(ActorInfo actor, boolean passivated) {
                    passivations.incrementAndGet();
                }
            });
            AccountRef account = system.actor("ada", AccountRef.spec().passivateAfter(Duration.ofMillis(20)));
            account.ask(new Account.Pay(1));
            int earlier = passivations.get();
            account.ask(new Account.Pay(1));
            Eventually.holds(() -> assertThat(passivations).hasValueGreaterThan(earlier));

            assertThat(sql.value("SELECT sequence FROM $.casty_actor WHERE key = '/ada'"))
                    .isEqualTo("2");
        }
    }

    @Test
    void actorsResumeAutomaticallyAfterADatabaseOutage() {
        TestDatabase.assumeInstalled();
        try (var server = PostgresServer.start();
                var system = ActorSystem.builder()
                        .journal(PostgresJournal.at(server.url()).timeout(Duration.ofSeconds(5)))
                        .build()) {
            AccountRef account = system.actor("ada", AccountRef.spec());
            awaitAnswer(account);
            server.stop();
            // More failures than the restart limit allows.
            for (int i = 0; i < 5; i++) {
                assertThatThrownBy(() -> account.ask(new Account.Pay(1))).isInstanceOf(AskException.class);
            }
            assertThat(system.health().ready()).isFalse();
            server.startAgain();
            awaitAnswer(account);
        }
    }

    private static void awaitAnswer(AccountRef account) {
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(AskException.class)
                .untilAsserted(() -> assertThat(account.ask(new Account.Pay(1))).isPositive());
    }
}
