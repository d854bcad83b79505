package $package;

import dev.casty.ActorSystem;

final class Main {
    private Main() {}

    static void main() {
        try (var system = ActorSystem.create()) {
            CartRef cart = system.actor("ada", CartRef.spec());
            cart.send(new Cart.AddItem("teapot", 1900));
            cart.send(new Cart.AddItem("cup", 450));
            IO.println(cart.ask(new Cart.GetArticles()) + " cost " + cart.ask(new Cart.GetTotal()) + " cents");
        }
    }
}
