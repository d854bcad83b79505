package casty.samples.asking;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.AskTimeoutException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Demonstrates asks: blocking and asynchronous calls, deferred replies, timeouts and failures. */
final class Main {
    void main() {
        try (var system = ActorSystem.create()) {
            BankRef bank = system.actor("bank", BankRef.spec(new BigDecimal("100")));
            TillRef till = system.actor("till", TillRef.spec(bank));

            IO.println("-- an ask inside a handler");
            IO.println(till.ask(new Till.Pay("ada", new BigDecimal("40"))));

            IO.println("-- asynchronous asks");
            // region async
            CompletableFuture<Receipt> ada = bank.askAsync(new Bank.Charge("ada", new BigDecimal("5")));
            CompletableFuture<Receipt> bob = bank.askAsync(new Bank.Charge("bob", new BigDecimal("7")));
            BigDecimal sum =
                    ada.thenCombine(bob, (a, b) -> a.amount().add(b.amount())).join();
            IO.println("charged " + sum);
            // endregion async

            IO.println("-- pipeToSelf");
            IO.println(till.ask(new Till.PayLater("bob", new BigDecimal("60"))));
            IO.println(till.ask(new Till.PayLater("eve", new BigDecimal("600"))));
            IO.println(till.ask(new Till.GetReceipts()).size() + " receipts, " + bank.ask(new Bank.CountCharges())
                    + " charges tried");

            IO.println("-- a deferred reply");
            // region later
            ParcelRef parcel = system.actor("parcel", ParcelRef.spec());
            CompletableFuture<String> arrival = parcel.askAsync(new Parcel.AwaitArrival());
            parcel.ask(new Parcel.Arrived("the corner shop"));
            IO.println("collect it at " + arrival.join());
            // endregion later

            IO.println("-- a timeout");
            // region timeout
            try {
                parcel.ask(new Parcel.AwaitArrival(), Duration.ofMillis(50));
            } catch (AskTimeoutException e) {
                IO.println(e.getMessage());
            }
            // endregion timeout

            IO.println("-- a failure");
            // region failure
            try {
                bank.ask(new Bank.Charge("eve", new BigDecimal("600")));
            } catch (ActorFailedException e) {
                IO.println(e.getCause());
            }
            // endregion failure

            IO.println("-- the actor has stopped");
            // region stopped
            system.stop(parcel);
            try {
                parcel.ask(new Parcel.AwaitArrival());
            } catch (ActorStoppedException e) {
                IO.println(e.getMessage());
            }
            // endregion stopped

            IO.println("-- a deadlock");
            // region cycle
            StockRef stock = system.actor("stock", StockRef.spec());
            SupplierRef supplier = system.actor("supplier", SupplierRef.spec());
            try {
                stock.ask(new Stock.Reorder("teapot", supplier));
            } catch (ActorFailedException e) {
                IO.println(rootOf(e).getMessage());
            }
            // endregion cycle
        }
    }

    private static Throwable rootOf(Throwable failure) {
        return failure.getCause() == null ? failure : rootOf(failure.getCause());
    }
}
