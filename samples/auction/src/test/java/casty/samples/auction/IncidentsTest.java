package casty.samples.auction;

import static casty.samples.auction.Deployment.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stages four incidents on two instances. In each, an alert fires, the dashboard names the cause within one click, and
 * the service recovers without a restart. Screenshots are saved in {@code target/pictures}.
 */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class IncidentsTest {
    private static final String STUCK = "CastyEffectsStuck";
    private static final String DEAD_LETTERS = "CastyDeadLetters";
    private static final String STALLED = "CastyJournalStalled";
    private static final String STRANDED = "CastyActorsStranded";

    @AutoClose
    private static Deployment deployment;

    @AutoClose
    private static Alerts alerts;

    private static Client client;

    @BeforeAll
    static void deploy(@TempDir Path folder) throws Exception {
        Deployment.assumeInstalled();
        Alerts.assumeInstalled();
        deployment = new Deployment("incidents");
        deployment.start(Release.withNewsletter(folder));
        alerts = new Alerts(deployment.first.client, deployment.second.client);
        client = deployment.balancer.client();
    }

    /** Keeps the effects of a failed test from failing the next one. */
    @BeforeEach
    void discardLeftovers() {
        deployment.first.client.repair("drop", "dead-letter,failing");
        deployment.first.client.repair("cancel", "failing");
        awaitNoAlerts();
    }

    @AfterEach
    void awaitNoAlerts() {
        deployment.browser.open(URI.create("about:blank"));
        alerts.awaitResolved(STUCK, DEAD_LETTERS, STALLED, STRANDED);
    }

    @Test
    void thePaymentProviderIsDown() throws IOException {
        var users = List.of("ada", "bob", "cy", "dee");
        deployment.payments.isDown = true;
        try {
            users.forEach(user -> client.topUp(user, 500));

            alerts.awaitFiring(STUCK);
            diagnose("provider", "4 failing deliveries", "The payment provider returned 503");

            // Retried during the outage, because afterward the automatic retry could come first.
            repair("Retry all", "4 retried");
        } finally {
            deployment.payments.isDown = false;
        }
        users.forEach(user -> client.awaitAvailable(user, 500));
    }

    @Test
    void aPoisonMessageIsSetAsideAndResent() throws IOException {
        deployment.payments.limit = 100_000;
        try {
            client.topUp("eve", 200_000);
            client.topUp("eve", 500);
            client.awaitAvailable("eve", 500);

            alerts.awaitFiring(DEAD_LETTERS);
            diagnose("poison", "1 dead letter", "The amount exceeds the merchant's limit");
        } finally {
            deployment.payments.limit = Integer.MAX_VALUE;
        }

        repair("Resend", "1 resent");
        client.awaitAvailable("eve", 200_500);
    }

    @Test
    void theDatabaseIsStalled() throws IOException {
        prepare("globe", "gus");
        deployment.database.pause();
        try {
            assertThat(client.send("POST", "/auctions/globe/bids", "first", new Auction.Bid("gus", 100))
                            .status())
                    .isIn(503, 504);

            alerts.awaitFiring(STALLED);
            openOverviews("database", "the journal is not responding: PostgreSQL");
            assertThat(deployment.browser.text()).doesNotContain("the list of effects may be incomplete");
        } finally {
            deployment.database.resume();
        }

        client.bid("globe", "first", "gus", 100).json();
        awaitHistory("globe", "100");
        client.awaitAvailable("gus", 900);
    }

    @Test
    void aRolloutRemovesAnActorClass() throws IOException {
        prepare("clock", "nia");
        client.bid("clock", "first", "nia", 100).json();
        deployment.rollOut(Release.CURRENT);

        alerts.awaitFiring(STUCK, STRANDED);
        diagnose("class-event", "failing event", "there is no actor class casty.samples.auction.Newsletter");
        repair("Drop", "1 dropped");
        diagnose("class-reminder", "failing reminder", "there is no actor class casty.samples.auction.Newsletter");
        repair("Cancel reminder", "1 canceled");

        client.bid("clock", "second", "nia", 200).json();
        awaitHistory("clock", "100", "200");
    }

    private static void prepare(String auction, String bidder) {
        client.open(auction, auction, 86_400);
        client.topUp(bidder, 1_000);
        client.awaitAvailable(bidder, 1_000);
    }

    private static void awaitHistory(String auction, String... cents) {
        eventually(() -> assertThat(
                        client.get("/auctions/" + auction + "/bids").json().findValuesAsString("cents"))
                .containsExactly(cents));
    }

    /** Expects the problem on the overview of both instances. */
    private static void openOverviews(String incident, String problem) throws IOException {
        for (var instance : List.of(deployment.first, deployment.second)) {
            deployment.browser.open(instance.client.uri("/casty/"));
            deployment.awaitText(problem);
        }
        deployment.screenshot(incident + "-overview");
    }

    private static void diagnose(String incident, String problem, String cause) throws IOException {
        openOverviews(incident, problem);
        deployment.click("a.finding", problem);
        eventually(() -> assertThat(deployment.browser.evaluate("document.querySelector('.effect .error')?.innerText"))
                .asString()
                .contains(cause));
        deployment.screenshot(incident + "-cause");
    }

    private static void repair(String button, String outcome) {
        deployment.click("main button", button);
        deployment.click("dialog[open] label", "Operator token");
        deployment.type("dialog[open] input", Deployment.TOKEN);
        deployment.click("dialog[open] [type=submit]", button);
        deployment.awaitText("completed", outcome);
    }
}
