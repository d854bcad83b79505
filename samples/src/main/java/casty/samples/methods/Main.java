package casty.samples.methods;

import dev.casty.ActorSystem;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Calls a cart by method in each way, and sends it a message. */
final class Main {
    void main() {
        try (var system = ActorSystem.create()) {
            // region call
            CartRef cart = system.actor("cart", CartRef.spec());
            cart.add("teapot", new BigDecimal("29.99"));
            IO.println("total: " + cart.total());
            // endregion call

            cart.send().add("kettle", new BigDecimal("49.99"));
            CompletableFuture<BigDecimal> total = cart.askAsync().total();
            IO.println("with a kettle: " + total.join());

            cart.send(new SoldOut("teapot"));
            BigDecimal rest = cart.ask(Duration.ofSeconds(10)).total();
            IO.println("without the teapot: " + rest);
        }
    }
}
