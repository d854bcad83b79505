package casty.samples.readme;

import dev.casty.ActorSystem;

/** Runs the README's first example. */
final class Main {
    void main() {
        // region main
        try (var system = ActorSystem.create()) {
            CartRef cart = system.actor("cart", CartRef.spec());
            cart.add(2999);
            IO.println("total: " + cart.total());
        }
        // endregion main
    }
}
