package casty.samples.checkout;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.IntFunction;

/**
 * The actors of the shop, wherever they run.
 *
 * @param carts gives a customer's cart
 */
record Shop(StockRef stock, IntFunction<CartRef> carts) {
    /** More than customers take in days: a shop that is sold out holds and charges nothing, and its books always agree. */
    static final int TEAPOTS = 1_000_000_000;

    static final Duration IDLE = Duration.ofSeconds(1);

    // region shop
    /** On one machine. */
    static Shop in(ActorSystem system, int bank) {
        var stock = system.actor("stock", StockRef.spec(TEAPOTS));
        var till = system.actor("till", TillRef.spec(bank));
        return new Shop(
                stock,
                customer -> system.actor(
                        "cart-" + customer, CartRef.spec(stock, till).passivateAfter(IDLE)));
    }

    /** Serves every third customer until the process dies, and prints the number of each whose order is accepted. */
    void serve(int first) throws InterruptedException {
        for (int customer = first; ; customer += 3) {
            try {
                var cart = carts.apply(customer);
                cart.ask(new Cart.Take(1 + customer % 5));
                if (customer % 4 != 0 && cart.ask(new Cart.CheckOut()) != Cart.Stage.EXPIRED) {
                    System.out.println(customer);
                }
            } catch (AskException e) {
                // Without a reply the customer leaves. The cart comes to an end all the same.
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
