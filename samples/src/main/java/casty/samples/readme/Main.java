package casty.samples.readme;

import dev.casty.ActorSystem;

/** Runs the README's first example. */
final class Main {
    private Main() {}

    public static void main(String[] args) {
        // region main
        try (var system = ActorSystem.create()) {
            CartRef cart = system.actor("cart", CartRef.spec());
            cart.add(2999);
            System.out.println("total: " + cart.total());
        }
        // endregion main
    }
}
