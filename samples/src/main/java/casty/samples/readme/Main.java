package casty.samples.readme;

import dev.casty.ActorSystem;

/** Runs the README's first example. */
final class Main {
    private Main() {}

    public static void main(String[] args) {
        // region main
        try (var system = ActorSystem.create()) {
            CartRef cart = system.actor("cart", CartRef.spec());
            cart.send(new Cart.Add(2999));
            int total = cart.ask(new Cart.GetTotal());
            System.out.println("total: " + total);
        }
        // endregion main
    }
}
