package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.MailboxFullException;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Supervised;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A delivery can fail forever, and must not harm its receiver or its sender meanwhile. */
class FailingDeliveryTest {
    record Poison(String padding) {}

    record Tick() {}

    record Count() {}

    @Actor
    @Durable
    @Keyed("sink")
    @Prefix("Sink")
    @Supervised()
    static final class Sink {
        int ticks;

        Sink(int number) {}

        @OnStart
        void start(SinkContext ctx) {
            ctx.tick(Duration.ofMinutes(1), new Tick());
            ctx.schedule(Duration.ofMinutes(9), new Tick());
        }

        @On
        void poison(Poison poison) {
            throw new IllegalStateException("always fails");
        }

        @On
        void tick(Tick tick) {
            ticks++;
        }

        @On
        int count(Count count) {
            return ticks;
        }
    }

    @Actor
    @Durable
    @Keyed("tap")
    @Prefix("Tap")
    static final class Tap {
        int sent;

        Tap(int number) {}

        @On
        void pass(Poison poison, TapContext ctx) {
            sent++;
            ctx.deliverTo(SinkRef.of(ctx, 1)).send(poison);
        }
    }

    private final Simulation sim = Simulation.seeded(1, new MemoryJournal());

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void theReceiverKeepsAnsweringAndTicking() {
        IntStream.range(0, 10).forEach(each -> TapRef.of(sim.system(), each).ask(new Poison("")));
        sim.advance(Duration.ofSeconds(630));

        assertThat(SinkRef.of(sim.system(), 1).ask(new Count(), Duration.ofMillis(100)))
                .isEqualTo(11);
    }

    @Test
    @Slow
    void theSenderStopsAddingToItsBacklog() {
        var tap = TapRef.of(sim.system(), 1);
        var large = new Poison("x".repeat(500_000));
        long tooMany = Runtime.getRuntime().maxMemory() / 16 / large.padding().length() + 3;

        assertThatThrownBy(() -> {
                    for (int sent = 0; sent < tooMany; sent++) {
                        tap.ask(large);
                    }
                })
                .hasRootCauseInstanceOf(MailboxFullException.class);
    }
}
