import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

@Actor(methods = true)
final class Cart {
    private final List<String> items = new ArrayList<>();

    @On
    void add(String article) {
        items.add(article);
    }

    @On
    List<String> items() {
        return List.copyOf(items);
    }

    static void main() {
        try (var system = ActorSystem.create()) {
            CartRef cart = system.actor("cart", CartRef.spec());
            cart.add("teapot");
            cart.add("kettle");
            IO.println("in the cart: " + cart.items());
        }
    }
}
