package casty.samples.durable;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;

/** Adds items to a cart until the process is killed. */
final class Shop {
    void main(String[] args) {
        // region shop
        var journal = FileJournal.at(Path.of(args[0]));
        try (var system = ActorSystem.builder().journal(journal).build()) {
            CartRef cart = CartRef.of(system, "ada");
            while (true) {
                cart.ask(new Cart.AddItem("teapot", 1));
                IO.println("acknowledged"); // the change is on disk by now
            }
        }
        // endregion shop
    }
}
