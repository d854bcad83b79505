package dev.casty.tests.outage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.depth.CapturedLog;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A refusal is an answer, so the log doesn't describe it as an outage. */
class RefusalLogTest {
    @Actor
    @Durable
    @Keyed("full-hotel")
    static final class Hotel {
        record Book() {}

        record Cancel() {}

        Hotel(String name) {}

        @On
        void book(Book book, RefusalLogTest_HotelContext ctx) {
            ctx.refuse(new IllegalStateException("no room"));
        }

        @On
        void cancel(Cancel cancel, RefusalLogTest_HotelContext ctx) {
            ctx.refuse(new IllegalStateException("no booking"));
        }
    }

    @Actor
    @Durable
    @Keyed("hotel-guest")
    static final class Guest {
        record Arrive() {}

        record Leave() {}

        record WasRefused() {}

        boolean wasRefused;

        Guest(String name) {}

        @On
        void arrive(Arrive arrive, RefusalLogTest_GuestContext ctx) {
            ctx.call(RefusalLogTest_HotelRef.of(ctx, "ritz"), new Hotel.Book(), Duration.ofHours(1));
        }

        @OnResult(Hotel.class)
        void booked(Hotel.Book call, Result<Void> result) {
            wasRefused = result instanceof Result.Refused;
        }

        @On
        void leave(Leave leave, RefusalLogTest_GuestContext ctx) {
            ctx.compensate(RefusalLogTest_HotelRef.of(ctx, "ritz")).send(new Hotel.Cancel());
        }

        @On
        boolean wasRefused(WasRefused question) {
            return wasRefused;
        }
    }

    @Test
    void aRefusedCallIsNotLoggedAsAFailure() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var guest = RefusalLogTest_GuestRef.of(simulation.system(), "ada");

            assertThat(warnings(simulation, () -> guest.send(new Guest.Arrive())))
                    .isEmpty();
            assertThat(guest.ask(new Guest.WasRefused())).isTrue();
        });
    }

    @Test
    void aRefusedCompensationIsReportedAsStuck() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var guest = RefusalLogTest_GuestRef.of(simulation.system(), "ada");

            assertThat(warnings(simulation, () -> guest.send(new Guest.Leave())))
                    .singleElement()
                    .asString()
                    .contains("no booking", "has been stuck")
                    .doesNotContain("stored dead letters");
        });
    }

    private static List<String> warnings(Simulation simulation, Runnable action) {
        try (var log = new CapturedLog()) {
            action.run();
            simulation.advance(Duration.ofMinutes(2));
            return log.lines().stream().filter(line -> line.startsWith("WARN")).toList();
        }
    }
}
