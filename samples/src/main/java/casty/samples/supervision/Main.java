package casty.samples.supervision;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.Supervision;
import dev.casty.SystemEvent;
import java.util.concurrent.CompletableFuture;

/** Demonstrates supervision: restarting, stopping, restart limits, backoff and escalation. */
final class Main {
    void main() {
        try (var system = ActorSystem.create()) {
            IO.println("-- a failure and a restart");
            // region restart
            TillRef till = system.actor("till", TillRef.spec());
            till.send(new Till.Sell("teapot"));
            till.send(new Till.Sell("kettle"));
            till.send(new Till.Sell(""));
            till.send(new Till.Sell("sieve"));
            IO.println("sales: " + till.ask(new Till.CountSales()));
            // endregion restart

            IO.println("-- a failed ask");
            // region asker
            PrinterRef printer = system.actor("printer", PrinterRef.spec());
            try {
                printer.ask(new Printer.Print(""));
            } catch (ActorFailedException e) {
                IO.println(e.getMessage());
            }
            // endregion asker
        }

        try (var system = ActorSystem.create()) {
            IO.println("-- stopping at the first failure");
            // region stop
            TillRef till = system.actor("till", TillRef.spec().supervision(Supervision.stop()));
            till.send(new Till.Sell(""));
            try {
                till.ask(new Till.CountSales());
            } catch (ActorStoppedException e) {
                IO.println(e.getMessage() + "; " + e.getCause().getMessage());
            }
            // endregion stop

            IO.println("-- the restart limit");
            // region giving-up
            var gaveUp = new CompletableFuture<SystemEvent.ActorGaveUp>();
            system.events().subscribe(SystemEvent.ActorGaveUp.class, event -> {
                if (event.path().equals("/printer")) {
                    gaveUp.complete(event);
                }
            });
            PrinterRef printer = system.actor(
                    "printer",
                    PrinterRef.spec().supervision(Supervision.restart().maxRestarts(2)));
            for (int attempt = 0; attempt < 3; attempt++) {
                printer.send(new Printer.Print(""));
            }
            IO.println(gaveUp.join().path() + ": " + gaveUp.join().reason());
            // endregion giving-up

            IO.println("-- waiting before a restart");
            // region backoff
            PrinterRef patient = system.actor("patient", PrinterRef.spec());
            patient.send(new Printer.Print(""));
            long start = System.nanoTime();
            IO.println(patient.ask(new Printer.Print("a bill")));
            boolean waited = System.nanoTime() - start >= 90_000_000;
            IO.println("it waited about 100 ms first: " + waited);
            // endregion backoff

            IO.println("-- escalating to the parent");
            // region escalation
            var reopened = new CompletableFuture<SystemEvent.ActorRestarted>();
            system.events().subscribe(SystemEvent.ActorRestarted.class, event -> {
                if (event.path().equals("/shop")) {
                    reopened.complete(event);
                }
            });
            ShopRef shop = system.actor("shop", ShopRef.spec());
            IO.println("visitor number " + shop.ask(new Shop.CountVisitors()));
            shop.send(new Shop.OpenSafe(1234));
            reopened.join();
            IO.println("visitor number " + shop.ask(new Shop.CountVisitors()));
            // endregion escalation
        }
    }
}
