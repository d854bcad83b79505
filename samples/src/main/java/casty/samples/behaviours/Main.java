package casty.samples.behaviours;

import dev.casty.ActorSystem;
import java.util.concurrent.CompletableFuture;

/** Demonstrates behaviors and stashing, with a cart that is open, awaiting payment or closed. */
final class Main {
    void main() {
        try (var system = ActorSystem.create()) {
            // region main
            CartRef cart = system.actor("cart", CartRef.spec());
            IO.println(cart.ask(new CartMessage.AddItem("teapot")));
            IO.println(cart.ask(new CartMessage.Paid()));
            IO.println(cart.ask(new CartMessage.Checkout()));

            CompletableFuture<String> tooLate = cart.askAsync(new CartMessage.AddItem("kettle"));
            IO.println(cart.ask(new CartMessage.Reopen()));
            IO.println("answered: " + tooLate.isDone());
            IO.println(cart.ask(new CartMessage.Paid()));
            IO.println(tooLate.join());

            IO.println(cart.ask(new CartMessage.Reopen()));
            IO.println(cart.ask(new CartMessage.AddItem("sieve")));
            // endregion main
        }
    }
}
