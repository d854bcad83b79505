package dev.casty.journal.tool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.stream.EventPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands show an actor's events, and an export keeps them. */
class EventsTest {
    @Actor
    @Durable
    @Prefix("Courier")
    @Emits(value = Courier.Arrived.class, keep = 2)
    static final class Courier {
        record Arrive(String city) {}

        record Arrived(String city) {}

        int stops;

        @On
        EventPosition arrive(Arrive order, CourierContext ctx) {
            stops++;
            ctx.emit(new Arrived(order.city()));
            return ctx.position();
        }
    }

    @TempDir
    Path directory;

    private static EventPosition arrive(Path journal, String city) {
        var builder = ActorSystem.builder().askTimeout(ofMinutes(1));
        try (var system = builder.journal(Shop.journal(journal)).build()) {
            return system.actor("courier", CourierRef.spec()).ask(new Courier.Arrive(city));
        }
    }

    private String run(Object... args) {
        var run = Run.of(directory, Stream.of(args).map(Object::toString).toArray(String[]::new));
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    private static String firstEntry(Path journal) {
        try (var open = Shop.journal(journal).open()) {
            return new String(open.read("/courier").entries().getFirst().payload(), ISO_8859_1);
        }
    }

    @Test
    void anImportedStateHasTheSameEventsAndContinuesWithNewPositions() throws IOException {
        var journal = directory.resolve("journal");
        var other = Files.createDirectory(directory.resolve("other"));
        var file = directory.resolve("state.txt");
        arrive(journal, "Lisbon");
        arrive(journal, "Porto");
        var third = arrive(journal, "Braga");

        run("export", journal, "/courier", file);
        run("import", other, file);

        for (var each : new Path[] {journal, other}) {
            assertThat(run("show", each, "/courier"))
                    .contains("events:", "Porto", third + ": ", "Braga")
                    .doesNotContain("Lisbon", "Casty with");
            assertThat(firstEntry(each)).containsSubsequence("(Casty with calls and events)", "@events");
        }
        assertThat(arrive(other, "Faro"))
                .isNotEqualTo(arrive(journal, "Faro"))
                .extracting(EventPosition::number)
                .isEqualTo(4L);
    }
}
