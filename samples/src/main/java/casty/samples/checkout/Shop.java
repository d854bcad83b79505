package casty.samples.checkout;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;

/** The shop in a single process. */
final class Shop {
    // region shop
    static ActorSystem start(Path journal) {
        return ActorSystem.builder().journal(FileJournal.at(journal)).build();
    }

    /** Serves every third customer until the process dies, and prints each order that is started or accepted. */
    static void serve(ActorSystem system, int first) throws InterruptedException {
        for (int customer = first; ; customer += 3) {
            IO.println("begun " + customer);
            try {
                var cart = CartRef.of(system, customer);
                cart.ask(new Cart.Take(1 + customer % 5));
                if (customer % 4 != 0 && cart.ask(new Cart.CheckOut()) == Cart.Stage.CHECKED_OUT) {
                    IO.println("accepted " + customer);
                }
            } catch (AskException _) {
                // Without a reply the customer leaves. The cart still finishes by itself.
            }
            Thread.sleep(5);
        }
    }
    // endregion shop

    /** The arguments are the journal directory and the first customer number. */
    void main(String[] args) throws InterruptedException {
        IO.println("open");
        try (var system = start(Path.of(args[0]))) {
            serve(system, Integer.parseInt(args[1]));
        }
    }
}
