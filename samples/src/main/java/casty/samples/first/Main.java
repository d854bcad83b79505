package casty.samples.first;

import dev.casty.ActorSystem;
import java.math.BigDecimal;
import java.time.Duration;

/** Demonstrates the basics: spawning an actor, sending it messages and asking it for replies. */
final class Main {
    void main() {
        // region main
        try (var system = ActorSystem.create()) {
            CartRef cart = system.actor("cart", CartRef.spec());

            cart.send(new Cart.AddItem("teapot", new BigDecimal("29.99")));
            cart.send(new Cart.AddItem("kettle", new BigDecimal("49.99")));

            BigDecimal total = cart.ask(new Cart.GetTotal());
            IO.println("total: " + total);

            int sold = cart.ask(new Cart.Checkout(), Duration.ofSeconds(10));
            IO.println("sold: " + sold + " items");
        }
        // endregion main

        try (var system = ActorSystem.create()) {
            // region names
            CartRef ada = system.actor("ada", CartRef.spec());
            CartRef bob = system.actor("bob", CartRef.spec());
            CartRef adaAgain = system.actor("ada", CartRef.spec());

            IO.println("the same actor: " + ada.equals(adaAgain) + ", " + ada.equals(bob));
            IO.println("path: " + ada.path());
            // endregion names
        }
    }
}
