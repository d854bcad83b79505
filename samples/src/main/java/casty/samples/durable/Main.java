package casty.samples.durable;

import dev.casty.ActorSystem;
import dev.casty.UnhandledMessageException;
import dev.casty.journal.FileJournal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.file.PathUtils;

/** Demonstrates durable state: kills a shop's process, and recovers its cart from the journal. */
final class Main {
    private static final int ORDERS = 200;

    void main() throws IOException, InterruptedException {
        var directory = Files.createTempDirectory("durable-cart");
        try {
            killShop(directory);
            comeBack(directory);
            deliver(directory);
            findAgain(directory);
        } finally {
            PathUtils.deleteDirectory(directory);
        }
    }

    private static void killShop(Path directory) throws IOException, InterruptedException {
        var shop = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Shop.class.getName(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var lines = shop.inputReader(StandardCharsets.UTF_8)) {
            int acknowledged = 0;
            while (acknowledged < ORDERS && lines.readLine() != null) {
                acknowledged++;
            }
            IO.println(acknowledged + " orders acknowledged; kill -9");
        } finally {
            shop.destroyForcibly().waitFor();
        }
    }

    private static void comeBack(Path directory) {
        // region back
        var journal = FileJournal.at(directory);
        try (var system = ActorSystem.builder().journal(journal).build()) {
            CartRef cart = CartRef.of(system, "ada");
            int items = cart.ask(new Cart.CountItems());
            IO.println("nothing is lost: " + (items >= ORDERS));
            cart.ask(new Cart.Checkout());
        }
        try (var system = ActorSystem.builder().journal(journal).build()) {
            CartRef cart = CartRef.of(system, "ada");
            cart.ask(new Cart.AddItem("kettle", 1));
        } catch (UnhandledMessageException e) {
            IO.println(e.getMessage());
        }
        // endregion back
    }

    private static void deliver(Path directory) {
        // region deliver
        var journal = FileJournal.at(directory);
        try (var system = ActorSystem.builder().journal(journal).build()) {
            CartRef cart = CartRef.of(system, "ada");
            cart.ask(new Cart.Deliver());
            IO.println("items in Ada's next cart: " + cart.ask(new Cart.CountItems()));
        }
        // endregion deliver
    }

    private static void findAgain(Path directory) {
        var journal = FileJournal.at(directory);
        try (var system = ActorSystem.builder().journal(journal).build()) {
            StoreRef store = system.actor("store", StoreRef.spec());
            store.ask(new Store.FindCart("eve")).ask(new Cart.AddItem("cup", 2));
        }
        try (var system = ActorSystem.builder().journal(journal).build()) {
            StoreRef store = system.actor("store", StoreRef.spec());
            CartRef cart = store.ask(new Store.FindCart("eve"));
            IO.println("items in Eve's cart: " + cart.ask(new Cart.CountItems()));
        }
    }
}
