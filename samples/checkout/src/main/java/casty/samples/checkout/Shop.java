package casty.samples.checkout;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The actors of the shop, wherever they run.
 *
 * @param carts gives a customer's cart
 */
record Shop(StockRef stock, IntFunction<CartRef> carts) {
    /** More than customers take in days: a shop that is sold out holds and charges nothing, and its books always agree. */
    static final int TEAPOTS = 1_000_000_000;

    /** A till makes one call at a time, so this many calls run at once. */
    static final int TILLS = 8;

    static final Duration IDLE = Duration.ofSeconds(1);

    // region shop
    /** On one machine. */
    static Shop in(ActorSystem system, int bank) {
        var stock = system.actor("stock", StockRef.spec(TEAPOTS));
        var tills = IntStream.range(0, TILLS)
                .mapToObj(i -> system.actor("till-" + i, TillRef.spec(bank)))
                .toList();
        return new Shop(stock, customer -> {
            var spec = CartRef.spec(stock, tills.get(customer % TILLS));
            return system.actor("cart-" + customer, spec.passivateAfter(IDLE));
        });
    }

    /** Serves every third customer until the process dies, and prints which orders are begun and accepted. */
    void serve(int first) throws InterruptedException {
        for (int customer = first; ; customer += 3) {
            System.out.println("begun " + customer);
            try {
                var cart = carts.apply(customer);
                cart.ask(new Cart.Take(1 + customer % 5));
                if (customer % 4 != 0 && cart.ask(new Cart.CheckOut()) == Cart.Stage.CHECKED_OUT) {
                    System.out.println("accepted " + customer);
                }
            } catch (AskException e) {
                // Without a reply the customer leaves. The cart still finishes by itself.
            }
            Thread.sleep(5);
        }
    }
    // endregion shop

    /** With the folder of its journal, the port of the bank, and the number of the first customer. */
    public static void main(String[] args) throws InterruptedException {
        System.out.println("open");
        var journal = FileJournal.at(Path.of(args[0]));
        try (var system = ActorSystem.builder().journal(journal).build()) {
            in(system, Integer.parseInt(args[1])).serve(Integer.parseInt(args[2]));
        }
    }
}
