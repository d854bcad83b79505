package casty.samples.checkout;

import casty.samples.checkout.Cart.Stage;
import dev.casty.ActorSystem;
import dev.casty.AskException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Reconciles the shop's records with the bank's. It counts discrepancies, so every count should be zero. */
final class Books {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final long begin = System.nanoTime();
    private final ActorSystem shop;
    private int unfinished;
    private int forgotten;
    private int differing;
    private int chargedTwice;
    private Stock.Count teapots;
    private long cents;

    /** Waits until no teapots are held. It sends nothing to the carts, because they must resume on their own. */
    Books(ActorSystem shop) throws InterruptedException {
        this.shop = shop;
        teapots = awaitEmptyCarts();
    }

    private Stock.Count awaitEmptyCarts() throws InterruptedException {
        var count = patiently(() -> StockRef.of(shop).ask(new Stock.GetCount()));
        while (count.held() > 0 && isEarly()) {
            Thread.sleep(100);
            count = patiently(() -> StockRef.of(shop).ask(new Stock.GetCount()));
        }
        return count;
    }

    /** Retries a failed ask, because restarted nodes may take a while to find each other. */
    private <T> T patiently(Supplier<T> ask) throws InterruptedException {
        while (true) {
            try {
                return ask.get();
            } catch (AskException e) {
                if (!isEarly()) {
                    throw e;
                }
                Thread.sleep(100);
            }
        }
    }

    private boolean isEarly() {
        return System.nanoTime() - begin < PATIENCE.toNanos();
    }

    /**
     * Waits until every cart is deleted, and compares the buyers that the stock has recorded with the bank's charges.
     *
     * @throws IllegalStateException if there is a discrepancy
     */
    void compare(List<ShopProcess> killed, Bank bank) throws InterruptedException {
        var accepted = new HashSet<Integer>();
        int customers = 0;
        for (var each : killed) {
            accepted.addAll(each.accepted());
            customers = Math.max(customers, each.next());
        }
        for (int customer = 0; customer < customers; customer++) {
            unfinished += awaitDeletion(customer) ? 0 : 1;
        }
        teapots = awaitEmptyCarts(); // a deleted cart may still be delivering its last message
        var payers = new HashSet<String>();
        for (var each : bank.charges()) {
            chargedTwice += payers.add(each.customer()) ? 0 : 1;
            cents += each.cents();
        }
        for (int customer : accepted) {
            var cart = CartRef.of(shop, customer).path();
            forgotten += payers.contains(cart) || bank.hasDeclined(cart) ? 0 : 1;
        }
        var undelivered = new HashSet<>(payers);
        for (var buyer : patiently(() -> StockRef.of(shop).ask(new Stock.GetBuyers()))) {
            differing += undelivered.remove(buyer) ? 0 : 1;
        }
        differing += undelivered.size();
        cents -= (long) teapots.delivered() * Cart.PRICE;
        System.err.println(accepted.size() + " orders accepted, " + payers.size() + " paid, " + teapots);
        if (!agree()) {
            throw new IllegalStateException("the books don't agree:" + System.lineSeparator() + this);
        }
    }

    private boolean awaitDeletion(int customer) throws InterruptedException {
        while (patiently(() -> CartRef.of(shop, customer).ask(new Cart.GetStage())) != Stage.EMPTY) {
            if (!isEarly()) {
                return false;
            }
            Thread.sleep(20);
        }
        return true;
    }

    private int missing() {
        return Stock.TEAPOTS - teapots.left() - teapots.held() - teapots.delivered();
    }

    private boolean agree() {
        return LongStream.of(teapots.held(), missing(), unfinished, forgotten, chargedTwice, differing, cents)
                .allMatch(each -> each == 0);
    }

    @Override
    public String toString() {
        return """
            teapots held forever: %d
            teapots missing: %d
            unfinished orders: %d
            orders accepted and forgotten: %d
            customers charged twice: %d
            charged but not delivered, or vice versa: %d
            excess cents at the bank: %d\
            """.formatted(teapots.held(), missing(), unfinished, forgotten, chargedTwice, differing, cents);
    }
}
