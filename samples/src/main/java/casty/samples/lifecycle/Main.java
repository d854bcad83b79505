package casty.samples.lifecycle;

import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;

/** Demonstrates the lifecycle hooks that run when an actor starts and stops. */
final class Main {
    void main() {
        // region days
        var shelf = new Shelf();

        IO.println("-- monday");
        try (var system = ActorSystem.create()) {
            CartRef cart = system.actor("ada", CartRef.spec("ada", shelf));
            cart.send(new Cart.AddItem("teapot"));
            cart.ask(new Cart.AddItem("kettle"));
        }

        IO.println("-- tuesday");
        try (var system = ActorSystem.create()) {
            CartRef cart = system.actor("ada", CartRef.spec("ada", shelf));
            IO.println("ada has " + cart.ask(new Cart.GetItems()));
        }
        // endregion days

        IO.println("-- wednesday");
        try (var system = ActorSystem.create()) {
            // region again
            CartRef early = system.actor("bob", CartRef.spec("bob", shelf));
            early.ask(new Cart.AddItem("sieve"));
            early.ask(new Cart.Leave());

            CartRef late = system.actor("bob", CartRef.spec("bob", shelf));
            IO.println("bob has " + late.ask(new Cart.GetItems()));
            IO.println("the same actor: " + early.equals(late));
            try {
                early.ask(new Cart.GetItems());
            } catch (ActorStoppedException e) {
                IO.println(e.getMessage());
            }
            // endregion again
        }
    }
}
