package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The PostgreSQL examples of the guide. */
@Slow
class PostgresOfTheGuideTest {
    @Test
    void aTestHasAServerOfItsOwn() {
        TestDatabase.assumeInstalled();
        // region server
        try (var server = PostgresServer.start()) {
            var journal = PostgresJournal.at(server.url());
            try (var system = ActorSystem.builder().journal(journal).build()) {
                AccountRef account = system.actor("ada", AccountRef.spec());
                assertThat(account.ask(new Account.Pay(5))).isEqualTo(5);
            }
        }
        // endregion server
    }

    @Test
    void existingStatesCanBeBackfilled() {
        var journal = TestDatabase.journal();
        // region refresh
        long changed = journal.refreshStates();
        // endregion refresh
        assertThat(changed).isZero();
    }

    @Test
    void anInstantCanBeIndexed() throws IOException {
        var sql = new Sql();
        sql.run(sql.journal().script());
        try (var script = getClass().getResourceAsStream("/instant-index.sql")) {
            var statements = new String(script.readAllBytes(), StandardCharsets.UTF_8);
            sql.run("SET search_path = $;" + statements.replace(" CONCURRENTLY", ""));
        }

        assertThat(sql.value("SELECT extract(epoch FROM $.instant('1970-01-01T00:00:01.5Z'))::float"))
                .isEqualTo("1.5");
    }

    /** Only compiled, because the address is fictitious. */
    static ActorSystem shop() {
        // region journal
        var journal = PostgresJournal.at("jdbc:postgresql://db.example.com/shop?user=casty&password=secret");
        var system = ActorSystem.builder().journal(journal).build();
        // endregion journal
        return system;
    }
}
