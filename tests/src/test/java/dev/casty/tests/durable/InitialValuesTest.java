package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.annotation.StableName;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A read stores the initial values that would differ next time, and finds them without running a constructor again. */
class InitialValuesTest {
    private static final int KEYS = 10;

    record Read() {}

    record Tariff(int cents) {}

    @Actor
    @Durable
    @Keyed("initial_ticket")
    @Prefix("InitialTicket")
    static final class Ticket {
        @StableName("position")
        int number;

        Ticket(int key, @Provided IntSupplier numbers) {
            number = numbers.getAsInt();
        }

        @On
        int read(Read query) {
            return number;
        }
    }

    @Actor
    @Durable
    @Keyed("initial_seat")
    @Prefix("InitialSeat")
    static final class Seat {
        String label;
        int cents;

        Seat(int key, @Provided Tariff tariff) {
            label = "seat " + key;
            cents = tariff.cents() + key;
        }

        @On
        int read(Read query) {
            return cents;
        }
    }

    @Actor
    @Durable
    @Keyed("initial_offer")
    @Prefix("InitialOffer")
    static final class Offer {
        UUID code = UUID.randomUUID();
        int cents;

        Offer(int key, @Provided Tariff tariff) {
            cents = tariff.cents();
        }

        @On
        List<String> read(Read query) {
            return List.of(code.toString(), Integer.toString(cents));
        }
    }

    static final class Constant implements IntSupplier {
        private final int value;

        Constant(int value) {
            this.value = value;
        }

        @Override
        public int getAsInt() {
            return value;
        }
    }

    static final class Sequence implements IntSupplier {
        private int last;

        @Override
        public int getAsInt() {
            return ++last;
        }
    }

    record Decorator(IntSupplier delegate) implements IntSupplier {
        @Override
        public int getAsInt() {
            return delegate.getAsInt();
        }
    }

    static Stream<IntSupplier> sequences() {
        return Stream.of(new AtomicInteger()::incrementAndGet, new Sequence(), new Decorator(new Sequence()));
    }

    private static int storedKeysAfter(Consumer<Simulation> test) {
        var journal = new MemoryJournal();
        Simulation.run(1, journal, test::accept);
        try (var open = journal.open()) {
            return open.keys().size();
        }
    }

    private static List<Integer> readTickets(Simulation sim) {
        return IntStream.range(0, KEYS)
                .mapToObj(key -> InitialTicketRef.of(sim.system(), key).ask(new Read()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("sequences")
    void numbersFromASequenceHaveNoGapAndSurviveACrash(IntSupplier sequence) {
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.provide(IntSupplier.class, sequence);
            var expected = IntStream.rangeClosed(1, KEYS).boxed().toList();

            assertThat(readTickets(sim)).isEqualTo(expected);
            sim.crash();
            assertThat(readTickets(sim)).isEqualTo(expected);
            assertThat(InitialTicketRef.all(sim.system())).isEmpty();
        });
    }

    @Test
    void aConstantFromUnreadableCodeIsStoredOnlyForTheFirstKey() {
        int stored = storedKeysAfter(sim -> {
            sim.provide(IntSupplier.class, () -> 7);
            assertThat(readTickets(sim)).containsOnly(7);
        });

        assertThat(stored).isOne();
    }

    @Test
    void aSettingFromAServiceFollowsItsChange() {
        var journal = new MemoryJournal();
        for (int setting : List.of(7, 8)) {
            Simulation.run(1, journal, sim -> {
                sim.provide(IntSupplier.class, new Constant(setting));
                assertThat(readTickets(sim)).containsOnly(setting);
            });
        }
    }

    @Test
    void valuesFromTheKeyAndTheSettingsAreNotStored() {
        int stored = storedKeysAfter(sim -> {
            sim.provide(Tariff.class, new Tariff(100));
            IntStream.range(0, KEYS)
                    .forEach(key -> assertThat(
                                    InitialSeatRef.of(sim.system(), key).ask(new Read()))
                            .isEqualTo(100 + key));
        });

        assertThat(stored).isZero();
    }

    @Test
    void aRandomValueDoesNotFreezeTheOthers() {
        var journal = new MemoryJournal();
        var replies = new ArrayList<List<String>>();
        for (int cents : List.of(100, 120)) {
            Simulation.run(1, journal, sim -> {
                sim.provide(Tariff.class, new Tariff(cents));
                replies.add(InitialOfferRef.of(sim.system(), 1).ask(new Read()));
            });
        }

        assertThat(replies.getLast()).containsExactly(replies.getFirst().getFirst(), "120");
    }
}
