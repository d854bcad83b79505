package casty.samples.auction;

import static casty.samples.auction.Deployment.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs one instance and kills it. */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class SingleInstanceTest {
    private static final String TITLE = "100% '<b>brass</b>' clock 🕰";

    @Test
    void validRequestsSurviveAKillAndInvalidOnesChangeNothing() throws IOException {
        Deployment.assumeInstalled();
        try (var database = PostgresServer.start();
                var payments = new PaymentServer();
                var instance =
                        new Instance("single", "--DATABASE=" + database.url(), "--payments.port=" + payments.port())) {
            var client = instance.client;
            instance.start(Release.CURRENT);
            client.open("clock", TITLE, 3_600);
            client.open("globe", "Globe", 3_600);
            client.topUp("ada", 500);
            client.awaitAvailable("ada", 500);
            var accepted = client.bid("clock", "first", "ada", 100).json();

            instance.kill();
            instance.start(Release.CURRENT);

            assertThat(client.bid("clock", "first", "ada", 100).json()).isEqualTo(accepted);
            assertInvalidRequestsAreRejected(client);
            client.awaitAvailable("ada", 400);
            eventually(
                    () -> assertThat(client.get("/auctions/clock/bids").json()).hasSize(1));
            assertThat(client.get("/auctions?q=100%25").json().findValuesAsString("title"))
                    .containsExactly(TITLE);
        }
    }

    private static void assertInvalidRequestsAreRejected(Client client) {
        assertThat(client.bid("clock", "first", "ada", 200).status()).isEqualTo(409);
        assertThat(client.bid("unknown", "second", "ada", 200).status()).isEqualTo(404);
        assertThat(List.of(
                        client.bid("clock", "second", "ada", -1),
                        client.bid("clock", "second", "a\0", 200),
                        client.bid("clock", "x".repeat(300), "ada", 200),
                        client.get("/wallets/" + "x".repeat(300)),
                        client.get("/auctions/clock/events?after=nonsense"),
                        client.send("POST", "/wallets/ada/top-ups", "third", new Wallet.TopUp(-1))))
                .extracting(Client.Response::status)
                .containsOnly(400);
    }
}
