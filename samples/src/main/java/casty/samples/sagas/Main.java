package casty.samples.sagas;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetResult;
import java.util.List;

/** Books one trip, fails to book another, and approves a transfer. */
final class Main {
    void main() {
        try (var system = ActorSystem.builder()
                .journal(new MemoryJournal())
                .provide(Agencies.class, new Agencies())
                .build()) {
            // region run
            TripRef trip = TripRef.of(system, "1");
            trip.ask(new Trip.Plan("Rome")); // returns once the start is committed
            List<String> itinerary = trip.ask(new GetResult());
            // endregion run
            IO.println(itinerary);

            TripRef.of(system, "2").ask(new Trip.Plan("Venice"));
            try {
                TripRef.of(system, "2").ask(new GetResult());
            } catch (ActorFailedException e) {
                IO.println(e.getCause());
            }

            TransferRef transfer = TransferRef.of(system, "1");
            transfer.ask(new Transfer.Order("ada", "bob", 800));
            transfer.ask(new Transfer.Approve("grace"));
            IO.println("the transfer has completed "
                    + transfer.ask(new GetResult()).completed());
        }
    }
}
