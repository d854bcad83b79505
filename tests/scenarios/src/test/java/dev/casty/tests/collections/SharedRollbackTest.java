package dev.casty.tests.collections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A rollback must leave a collection in its field if other code refers to it. */
class SharedRollbackTest {
    record Offer(String supplier, List<String> legs) {
        static Offer from(String supplier) {
            return new Offer(supplier, new ArrayList<>(List.of("leg")));
        }
    }

    record Accept(Consumer<Trip> change) {}

    record Refuse(Consumer<Trip> change) {}

    record Show() {}

    record Archive() {}

    @Actor(refusals = Shelf.Refusal.class)
    @Durable
    static final class Trip {
        List<Offer> offers = new ArrayList<>();
        TreeMap<String, Integer> prices = new TreeMap<>();

        @On
        void accept(Accept accept) {
            accept.change().accept(this);
        }

        @On
        void refuse(Refuse refuse) {
            refuse.change().accept(this);
            throw new Shelf.Refusal();
        }

        @On
        String show(Show show) {
            return offers.stream().map(Offer::supplier).toList() + " " + prices;
        }

        @On
        void archive(Archive archive, SharedRollbackTest_TripContext ctx) {
            ctx.become(new Archived(new ArrayList<>()));
        }

        final class Archived implements Behavior {
            List<Offer> archived;

            Archived(List<Offer> archived) {
                this.archived = archived;
            }

            @On
            void accept(Accept accept) {
                accept.change().accept(Trip.this);
            }

            @On
            void refuse(Refuse refuse) {
                archived = offers;
                offers = new ArrayList<>();
                throw new Shelf.Refusal();
            }

            @On
            String show(Show show) {
                return offers.size() + " open, " + archived.size() + " archived";
            }

            @On
            void archive(Archive archive) {}
        }
    }

    @Test
    void aListOfRecordsStaysSharedAfterARefusedChange() {
        var shared = new ArrayList<Offer>();

        var stored = afterRestart(
                new Accept(trip -> trip.offers = shared),
                new Accept(trip -> shared.add(Offer.from("first"))),
                new Refuse(trip -> trip.offers.add(Offer.from("refused"))),
                new Accept(trip -> shared.add(Offer.from("second"))));

        assertThat(stored).isEqualTo("[first, second] {}");
    }

    @Test
    void aListStaysSharedAfterARefusedAssignment() {
        var shared = new ArrayList<>(List.of(Offer.from("first")));

        var stored = afterRestart(
                new Accept(trip -> trip.offers = shared),
                new Refuse(trip -> trip.offers = new ArrayList<>()),
                new Accept(trip -> shared.add(Offer.from("second"))));

        assertThat(stored).isEqualTo("[first, second] {}");
    }

    @Test
    void aListStaysSharedAfterTheRefusedAssignmentOfAnEqualOne() {
        var shared = new ArrayList<>(List.of(Offer.from("first")));

        var stored = afterRestart(
                new Accept(trip -> trip.offers = shared),
                new Refuse(trip -> trip.offers = new ArrayList<>(trip.offers)),
                new Accept(trip -> shared.add(Offer.from("second"))));

        assertThat(stored).isEqualTo("[first, second] {}");
    }

    @Test
    void aFieldThatIsDeclaredAsAClassStaysShared() {
        var shared = new TreeMap<>(Map.of("first", 1));

        var stored = afterRestart(
                new Accept(trip -> trip.prices = shared),
                new Refuse(trip -> trip.prices.put("refused", 2)),
                new Accept(trip -> shared.put("second", 3)));

        assertThat(stored).isEqualTo("[] {first=1, second=3}");
    }

    @Test
    void aSharedListThatWasOnlyReplacedIsNotModified() {
        var offer = Offer.from("first");
        var constant = new ArrayList<>(List.of(offer));

        afterRestart(new Accept(trip -> trip.offers = constant), new Refuse(trip -> trip.offers = new ArrayList<>()));

        assertThat(constant).singleElement().isSameAs(offer);
    }

    @Test
    void aListThatARefusedHandlerMovedIntoABehaviorIsNotSharedWithIt() {
        var stored = afterRestart(
                new Archive(), new Refuse(trip -> {}), new Accept(trip -> trip.offers.add(Offer.from("first"))));

        assertThat(stored).isEqualTo("1 open, 0 archived");
    }

    private static String afterRestart(Record... messages) {
        var stored = new ArrayList<String>();
        Simulation.run(1, new MemoryJournal(), sim -> {
            var trip = sim.system().actor("trip", SharedRollbackTest_TripRef.spec());
            for (var each : messages) {
                switch (each) {
                    case Accept accept -> trip.ask(accept);
                    case Refuse refuse ->
                        assertThatThrownBy(() -> trip.ask(refuse)).isInstanceOf(Shelf.Refusal.class);
                    default -> trip.ask((Archive) each);
                }
            }
            sim.crash();
            stored.add(sim.system()
                    .actor("trip", SharedRollbackTest_TripRef.spec())
                    .ask(new Show()));
        });
        return stored.getFirst();
    }
}
