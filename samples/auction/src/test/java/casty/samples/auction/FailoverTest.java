package casty.samples.auction;

import static casty.samples.auction.Deployment.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Kills an instance and rolls out a new version, while users bid and a browser follows one auction. */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class FailoverTest {
    private static final List<String> USERS = List.of("ada", "bob", "cy", "dee", "eve", "finn");
    private static final List<String> LOTS =
            List.of("Brass telescope", "Walnut desk", "Station clock", "<b>Bold</b> print");
    private static final int DEPOSIT = 10_000_000;
    private static final int BIDS_PER_PHASE = 30;
    private static final Duration THINK_TIME = Duration.ofMillis(1_500);

    /** After this time, only late bids keep the auctions open. */
    private static final int AUCTION_SECONDS = Integer.getInteger("casty.auction.seconds", 300);

    private record Attempt(String auction, String key, String bidder, int cents, Client.Response response) {}

    private record Row(int number, String bidder, int cents) {
        static Row of(JsonNode bid) {
            return new Row(
                    bid.get("number").asInt(),
                    bid.get("bidder").asString(),
                    bid.get("cents").asInt());
        }
    }

    private final List<Attempt> attempts = new CopyOnWriteArrayList<>();
    private final Map<String, Long> balances = new ConcurrentHashMap<>();
    private final AtomicInteger price = new AtomicInteger(1_000);
    private volatile boolean isBidding = true;

    @AutoClose
    private Deployment deployment;

    @AutoClose("shutdownNow")
    private final ExecutorService users = Executors.newVirtualThreadPerTaskExecutor();

    private Client client;

    @Test
    void nothingIsLostOrDuplicated(@TempDir Path folder) throws Exception {
        Deployment.assumeInstalled();
        var next = Release.withBidTimes(folder);
        deployment = new Deployment("failover");
        client = deployment.balancer.client();
        deployment.start(Release.CURRENT);
        USERS.forEach(user -> topUp(user, DEPOSIT));
        USERS.forEach(user -> client.awaitAvailable(user, DEPOSIT));
        IntStream.range(0, LOTS.size()).forEach(lot -> client.open("lot-" + lot, LOTS.get(lot), AUCTION_SECONDS));
        var load = USERS.stream()
                .map(user -> users.submit(() -> keepBidding(user)))
                .toList();
        awaitMoreBids();
        watchFirstLot();

        deployment.payments.isDown = true;
        awaitMoreBids();
        deployment.first.kill(); // serves the browser and all requests
        awaitMoreBids();
        deployment.payments.isDown = false;
        deployment.first.start(Release.CURRENT);
        deployment.rollOut(next);
        awaitMoreBids();
        deployment.browser.setViewport(1280, 900, false);
        deployment.screenshot("live");
        isBidding = false;
        for (var each : load) {
            each.get();
        }

        assertThat(accepted().toList().getLast().response().body()).contains("placedAt");
        attempts.forEach(this::assertRetryGetsTheSameReply);
        Deployment.WAIT
                .atMost(Duration.ofSeconds(2L * AUCTION_SECONDS))
                .until(() -> deployment.browser.text().contains("Sold to"));
        assertHistoryAndMoney();
        assertThePageShows(rowsOf("lot-0"));
        sellAndBidInThePage();
        System.out.printf(
                "%d bids, %d accepted, %d on the page; %d cents%n",
                attempts.size(), accepted().count(), rowsOf("lot-0").size(), deployment.payments.chargedCents());
    }

    private void topUp(String user, int cents) {
        client.topUp(user, cents);
        balances.merge(user, (long) cents, Long::sum);
    }

    private Void keepBidding(String user) throws InterruptedException {
        var random = new Random();
        for (int i = 0; isBidding; i++) {
            var auction = "lot-" + random.nextInt(LOTS.size());
            var key = user + "-" + i;
            int cents = price.addAndGet(37) - random.nextInt(200);
            attempts.add(new Attempt(auction, key, user, cents, client.bid(auction, key, user, cents)));
            if (i % 5 == 0) {
                topUp(user, 1 + random.nextInt(999));
            }
            Thread.sleep(random.nextLong(2 * THINK_TIME.toMillis()));
        }
        return null;
    }

    private Stream<Attempt> accepted() {
        return attempts.stream().filter(each -> each.response().status() == 200);
    }

    private List<Row> rowsOf(String auction) {
        return accepted()
                .filter(each -> each.auction().equals(auction))
                .map(each -> Row.of(each.response().json()))
                .sorted(Comparator.comparingInt(Row::number))
                .toList();
    }

    private void awaitMoreBids() {
        long target = accepted().count() + BIDS_PER_PHASE;
        eventually(() -> assertThat(accepted().count()).isGreaterThanOrEqualTo(target));
    }

    /** Marks the first live row, because a page that reloaded its bids could hide a gap in the stream. */
    private void watchFirstLot() {
        deployment.browser.setViewport(320, 200, false); // rendering in software is expensive
        deployment.browser.open(client.uri("/"));
        deployment.awaitText(LOTS.toArray(String[]::new));
        deployment.click("nav a", LOTS.getFirst());
        Deployment.WAIT.until(() -> deployment
                .browser
                .evaluate("!!(window.firstRow = document.querySelector('#live-bids tr'))")
                .equals(true));
    }

    private void assertRetryGetsTheSameReply(Attempt attempt) {
        var again = deployment.first.client.bid(attempt.auction(), attempt.key(), attempt.bidder(), attempt.cents());
        if (attempt.response().status() == 200) {
            assertThat(Row.of(again.json())).isEqualTo(Row.of(attempt.response().json()));
        } else {
            assertThat(again).isEqualTo(attempt.response());
            assertThat(again.status()).as(again.body()).isEqualTo(409);
        }
    }

    private void assertHistoryAndMoney() {
        for (int lot = 0; lot < LOTS.size(); lot++) {
            var auction = "lot-" + lot;
            var rows = rowsOf(auction);
            eventually(() -> assertThat(
                            client.get("/auctions/" + auction + "/bids").json())
                    .map(Row::of)
                    .isEqualTo(rows));
            var winner = rows.getLast();
            balances.merge(winner.bidder(), (long) -winner.cents(), Long::sum);
            balances.merge("sam", (long) winner.cents(), Long::sum);
        }
        balances.forEach(client::awaitAvailable);
        USERS.forEach(user ->
                assertThat(client.get("/wallets/" + user).json().get("holds")).isEmpty());
        assertThat(deployment.payments.chargedCents())
                .isEqualTo(balances.values().stream().mapToLong(Long::longValue).sum());
    }

    private void assertThePageShows(List<Row> rows) {
        var shown = (String) deployment.browser.evaluate(
                "[...document.querySelectorAll('tbody tr')].map(row => row.innerText).reverse().join('\\n')");
        assertThat(shown.replaceAll("[€,.]", "").lines())
                .isEqualTo(rows.stream()
                        .map(row -> row.number() + "\t" + row.bidder() + "\t" + row.cents())
                        .toList());
        assertThat(deployment.browser.evaluate("firstRow.isConnected")).isEqualTo(true);
    }

    private void sellAndBidInThePage() throws IOException {
        deployment.type("[name=lot]", "Globe");
        deployment.click("button", "Start auction");
        deployment.awaitText("Offered by ada");
        deployment.type("[name=euros]", "19.99");
        deployment.click("button", "Place bid");
        deployment.awaitText("1\tada\t€19.99");
        deployment.type("#search", "Glo");
        eventually(() ->
                assertThat(deployment.browser.text()).contains("€19.99 · open").doesNotContain(LOTS));
        deployment.browser.setViewport(390, 900, true);
        deployment.screenshot("phone");
    }
}
