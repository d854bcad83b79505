package casty.samples.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.stream.Logged;
import dev.casty.testkit.CastyTest;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs the actors in virtual time. */
@Slow
class AuctionTest {
    private static final List<String> BIDDERS = List.of("ada", "bob", "cy");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int DEPOSIT = 1_000;

    private final Map<String, Integer> charges = new HashMap<>();

    /** Loses the first response to every charge. */
    private void charge(String idempotencyKey, String user, int cents) {
        if (charges.put(idempotencyKey, cents) == null) {
            throw new IllegalStateException("connection reset");
        }
    }

    private AuctionRef openForOneMinute(Simulation sim) {

        BIDDERS.forEach(user -> WalletRef.of(sim.system(), user).ask(new Wallet.Credit(DEPOSIT)));
        var auction = AuctionRef.of(sim.system(), "clock");
        auction.ask(new Auction.Open("sam", "Clock", 60));
        return auction;
    }

    private static Wallet.Balance balance(ActorSystem system, String user) {
        return WalletRef.of(system, user).ask(new Wallet.Get(), TIMEOUT);
    }

    @CastyTest
    void anAuctionEndsOnTimeAndPaysTheSeller(Simulation sim) {
        var auction = openForOneMinute(sim);
        auction.ask(new Auction.Bid("ada", 100));

        sim.advance(Duration.ofSeconds(59));
        assertThat(auction.ask(new Auction.Get()).closed()).isFalse();
        sim.advance(Duration.ofSeconds(2));

        assertThat(balance(sim.system(), "sam").available()).isEqualTo(100);
        assertThatThrownBy(() -> auction.ask(new Auction.Bid("bob", 200))).hasRootCauseMessage("The auction has ended");
    }

    @CastyTest
    void aLateBidExtendsTheAuction(Simulation sim) {
        var auction = openForOneMinute(sim);
        sim.advance(Duration.ofSeconds(50));

        auction.ask(new Auction.Bid("ada", 100));

        sim.advance(Duration.ofSeconds(29));
        assertThat(auction.ask(new Auction.Get()).closed()).isFalse();
        sim.advance(Duration.ofSeconds(2));
        assertThat(auction.ask(new Auction.Get()).closed()).isTrue();
    }

    @CastyTest
    void aRejectedBidReservesNothing(Simulation sim) {
        var auction = openForOneMinute(sim);
        auction.ask(new Auction.Bid("ada", 100));

        assertThatThrownBy(() -> auction.ask(new Auction.Bid("bob", 100)))
                .hasRootCauseMessage("Your bid must exceed the highest bid");
        assertThatThrownBy(() -> auction.ask(new Auction.Bid("bob", DEPOSIT + 1)))
                .hasRootCauseMessage("Insufficient funds");

        assertThat(balance(sim.system(), "bob")).isEqualTo(new Wallet.Balance(DEPOSIT, Map.of()));
    }

    @Test
    void moneyAndHistorySurviveTheLossOfAnInstance() {
        Seeds.forEach(
                Depth.scaled(10), seed -> ClusterSimulation.runWithSharedJournal(seed, 2, this::bidThroughACrash));
    }

    private void bidThroughACrash(ClusterSimulation cluster) {
        charges.clear();

        for (int node = 0; node < 2; node++) {
            cluster.provide(node, Cashier.PaymentProvider.class, this::charge);
        }
        var chance = cluster.chance();
        int victim = chance.upTo(1);
        var survivor = cluster.node(1 - victim);
        BIDDERS.forEach(user -> WalletRef.of(survivor, user).once("top-up").ask(new Wallet.TopUp(DEPOSIT), TIMEOUT));
        cluster.advance(Duration.ofSeconds(10));
        var auction = AuctionRef.of(survivor, "clock");
        auction.ask(new Auction.Open("sam", "Clock", 120), TIMEOUT);
        var events =
                cluster.follow(auction.events(auction.ask(new Auction.Get()).position()));

        var bids = new ArrayList<Auction.Bid>();
        for (int i = 0, count = 1 + chance.upTo(8); i < count; i++) {
            bids.add(new Auction.Bid(BIDDERS.get(chance.upTo(2)), 1 + 50 * i + chance.upTo(100)));
            AuctionRef.of(cluster.node(chance.upTo(1)), "clock")
                    .once("bid-" + i)
                    .askAsync(bids.get(i), TIMEOUT);
            cluster.advance(chance.upTo(Duration.ofMillis(20)));
        }
        cluster.kill(victim);
        cluster.advance(Duration.ofSeconds(60));
        bids.add(new Auction.Bid("dee", DEPOSIT));
        WalletRef.of(survivor, "dee").once("gift").ask(new Wallet.Credit(DEPOSIT), TIMEOUT);
        var accepted = retryAll(auction, bids);
        cluster.advance(Duration.ofSeconds(120));

        accepted.forEach(events::expect);
        events.expect(new Auction.Closed());
        assertThat(auction.history().stream().map(Logged::event).filter(Auction.Accepted.class::isInstance))
                .containsExactlyElementsOf(accepted);
        assertThat(AuctionRef.view(survivor)
                        .title("Clock")
                        .page(1)
                        .items()
                        .getFirst()
                        .row())
                .isEqualTo(new Auction.Listing("Clock", DEPOSIT, true));
        assertThat(charges).hasSameSizeAs(BIDDERS);
        assertThat(balance(survivor, "dee")).isEqualTo(new Wallet.Balance(0, Map.of()));
        assertThat(Stream.of("ada", "bob", "cy", "sam").map(user -> balance(survivor, user)))
                .containsOnly(new Wallet.Balance(DEPOSIT, Map.of()));
    }

    /** Repeats every bid with its original id, and returns the accepted ones in the auction's order. */
    private static List<Auction.Accepted> retryAll(AuctionRef auction, List<Auction.Bid> bids) {
        var accepted = new ArrayList<Auction.Accepted>();
        for (int i = 0; i < bids.size(); i++) {
            try {
                accepted.add(auction.once("bid-" + i).ask(bids.get(i), TIMEOUT));
            } catch (ActorFailedException e) {
                assertThat(e).hasCauseInstanceOf(RefusedException.class);
            }
        }
        accepted.sort(Comparator.comparingInt(Auction.Accepted::number));
        return accepted;
    }
}
