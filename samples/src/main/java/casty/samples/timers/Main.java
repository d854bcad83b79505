package casty.samples.timers;

import dev.casty.ActorSystem;
import dev.casty.journal.MemoryJournal;
import java.time.Duration;

/** Demonstrates reminders, one-shot timers, periodic timers and receive timeouts. */
final class Main {
    void main() throws InterruptedException {
        IO.println("-- after a restart");
        // region restart
        var journal = new MemoryJournal(); // use a FileJournal to keep the state after the process exits
        try (var system = ActorSystem.builder().journal(journal).build()) {
            CartRef cart = system.actor("cart", CartRef.spec(Duration.ofMillis(500)));
            cart.ask(new Cart.AddItem("teapot"));
            IO.println("the cart has " + cart.ask(new Cart.GetItems()));
        }
        Thread.sleep(1_000);
        try (var system = ActorSystem.builder().journal(journal).build()) {
            CartRef cart = system.actor("cart", CartRef.spec(Duration.ofMillis(500)));
            IO.println("the cart has " + cart.ask(new Cart.GetItems()));
        }
        // endregion restart

        try (var system = ActorSystem.create()) {
            IO.println("-- a one-shot timer");
            // region later
            WindowLightRef light = system.actor("light", WindowLightRef.spec(Duration.ofMillis(500)));
            light.send(new WindowLight.ComeBy());
            light.send(new WindowLight.ComeBy());
            IO.println(light.ask(new WindowLight.AwaitDark()));
            // endregion later

            IO.println("-- a periodic timer");
            // region again
            StocktakingRef stocktaking = system.actor("stocktaking", StocktakingRef.spec());
            IO.println(stocktaking.ask(new Stocktaking.AwaitThird()));
            // endregion again

            IO.println("-- a receive timeout");
            // region silence
            DoorbellRef doorbell = system.actor("doorbell", DoorbellRef.spec());
            doorbell.send(new Doorbell.Ring());
            doorbell.send(new Doorbell.Ring());
            IO.println(doorbell.ask(new Doorbell.AwaitSilence()));
            // endregion silence
        }
    }
}
