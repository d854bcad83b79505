package dev.casty.postgres;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Client threads that fill carts continuously, and report the acknowledged quantities. */
final class Shoppers {
    private static final int CARTS = 8;

    /** Receives each acknowledged quantity. */
    interface Listener {
        void safe(String cart, int pieces);
    }

    private Shoppers() {}

    static List<Thread> start(ActorSystem system, Listener listener, BooleanSupplier isOver) {
        return IntStream.range(0, 2 * CARTS)
                .mapToObj(each -> Thread.ofVirtual().start(() -> {
                    var name = "cart-" + each % CARTS;
                    CartRef cart = system.actor(name, CartRef.spec());
                    while (!isOver.getAsBoolean()) {
                        try {
                            listener.safe("/" + name, cart.ask(new Cart.Add("tea", 1)));
                        } catch (AskException _) {
                            cart = system.actor(name, CartRef.spec());
                        }
                    }
                }))
                .toList();
    }

    /** Runs the clients until the process is killed. Arguments: the database URL and the schema. */
    public static void main(String... args) throws InterruptedException {
        var journal = PostgresJournal.at(args[0]).schema(args[1]);
        try (var system = ActorSystem.builder().journal(journal).build()) {
            for (var each : start(system, Shoppers::print, () -> false)) {
                each.join(Duration.ofDays(1));
            }
        }
    }

    private static synchronized void print(String cart, int pieces) {
        System.out.println(cart + " " + pieces);
        System.out.flush();
    }
}
