package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.testkit.ClusterSimulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A deletion discards replies only where the size of an entry is limited. */
@Slow
class TombstoneRepliesTest {
    private static final int LABELS = 8;

    @Actor
    @Durable
    @Keyed("label_printer")
    static final class Printer {
        record Print() {}

        record Label(int number, String image) {}

        record Close() {}

        int issued;

        @On
        Label print(Print print) {
            return new Label(++issued, "x".repeat(600_000));
        }

        @On
        void close(Close close, TombstoneRepliesTest_PrinterContext ctx) {
            ctx.deleteState();
        }
    }

    @TempDir
    Path folder;

    private ActorSystem start() {
        return ActorSystem.builder()
                .journal(FileJournal.at(folder))
                .askTimeout(Duration.ofMinutes(1))
                .build();
    }

    private static int print(ActorSystem system, int parcel) {
        return TombstoneRepliesTest_PrinterRef.of(system)
                .once("parcel " + parcel)
                .ask(new Printer.Print())
                .number();
    }

    private static TombstoneRepliesTest_PrinterRef usedPrinter(ActorSystem system) {
        IntStream.rangeClosed(1, LABELS).forEach(each -> print(system, each));
        return TombstoneRepliesTest_PrinterRef.of(system);
    }

    @Test
    void aFileJournalKeepsAllReplies() {
        try (var system = start()) {
            usedPrinter(system).ask(new Printer.Close());
        }
        try (var system = start()) {
            assertThat(IntStream.rangeClosed(1, LABELS)).allMatch(each -> print(system, each) == each);
        }
    }

    @Test
    void replicasKeepAllReplies() {
        ClusterSimulation.run(1, 3, sim -> {
            usedPrinter(sim.node(0)).ask(new Printer.Close());

            assertThat(IntStream.rangeClosed(1, LABELS)).allMatch(each -> print(sim.node(0), each) == each);
        });
    }

    @Test
    void aTransactionCanDeleteAStateWithLargeReplies() {
        try (var system = start()) {
            var printer = usedPrinter(system);

            system.transaction(printer).run(tx -> printer.within(tx).ask(new Printer.Close()));

            assertThat(print(system, LABELS)).isEqualTo(LABELS);
        }
    }

    @Test
    void aTransactionCanRecreateAStateWithLargeReplies() {
        try (var system = start()) {
            var printer = usedPrinter(system);
            printer.ask(new Printer.Close());

            system.transaction(printer).run(tx -> printer.within(tx).ask(new Printer.Print()));

            assertThat(print(system, LABELS)).isEqualTo(LABELS);
            assertThat(print(system, LABELS + 1)).isEqualTo(2);
        }
    }
}
