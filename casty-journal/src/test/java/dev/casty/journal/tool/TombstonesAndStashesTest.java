package dev.casty.journal.tool;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands understand tombstones and stashed deliveries, and an export keeps them. */
class TombstonesAndStashesTest {
    /** Counts the crates that have handled their last delivery. */
    private static volatile CountDownLatch handled = new CountDownLatch(0);

    @Actor
    @Durable
    @Prefix("Dispatch")
    static final class Dispatch {
        record Send(CrateRef to, boolean discards) {}

        @On
        void send(Send order, DispatchContext ctx) {
            if (order.discards()) {
                ctx.deliverTo(order.to()).send(new Crate.Discard());
            } else {
                ctx.deliverTo(order.to()).send(new Crate.Ship("Lisbon"));
                ctx.deliverTo(order.to()).send(new Crate.Label());
            }
        }
    }

    @Actor
    @Durable
    @Prefix("Crate")
    static final class Crate {
        record Ship(String city) {}

        record Label() {}

        record Pay() {}

        record Discard() {}

        record Show() {}

        List<String> history = new ArrayList<>();

        @On
        void ship(Ship order, CrateContext ctx) {
            if (history.contains("paid")) {
                history.add(order.city());
            } else {
                ctx.stash();
            }
        }

        @On
        void label(Label order) {
            history.add("labeled");
            handled.countDown();
        }

        @On
        void pay(Pay payment, CrateContext ctx) {
            history.add("paid");
            ctx.unstashAll();
        }

        @On
        void discard(Discard order, CrateContext ctx) {
            ctx.deleteState();
            handled.countDown();
        }

        @On
        List<String> show(Show question) {
            return List.copyOf(history);
        }
    }

    @TempDir
    Path directory;

    private Path journal;

    @BeforeEach
    void leaveATombstoneAndAStashedDelivery() throws InterruptedException {
        journal = directory.resolve("journal");
        try (var system = system(journal)) {
            var dispatch = system.actor("dispatch", DispatchRef.spec());
            var discarded = system.actor("discarded", CrateRef.spec());
            var unpaid = system.actor("unpaid", CrateRef.spec());
            discarded.ask(new Crate.Label());
            handled = new CountDownLatch(2);
            dispatch.ask(new Dispatch.Send(discarded, true));
            dispatch.ask(new Dispatch.Send(unpaid, false));
            assertThat(handled.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    private static ActorSystem system(Path journal) {
        return ActorSystem.builder()
                .askTimeout(ofMinutes(1))
                .journal(Shop.journal(journal))
                .build();
    }

    private String run(Object... args) {
        var run = Run.of(directory, Stream.of(args).map(Object::toString).toArray(String[]::new));
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    private Path exportedAndImported(String path) throws IOException {
        var file = directory.resolve("state.txt");
        var other = Files.createDirectory(directory.resolve("other"));
        run("export", journal, path, file);
        run("import", other, file);
        return other;
    }

    private static byte[] firstEntry(Path journal, String path) {
        try (var open = Shop.journal(journal).open()) {
            return open.read(path).entries().getFirst().payload();
        }
    }

    @Test
    void showIdentifiesATombstone() {
        assertThat(run("show", journal, "/discarded"))
                .contains("deleted; this is its tombstone")
                .doesNotContain("labeled");
    }

    @Test
    void showListsAStashedDelivery() {
        assertThat(run("show", journal, "/unpaid")).contains("Crate$Ship", "labeled");
    }

    @Test
    void showDecodesAStashedDelivery() {
        assertThat(run("show", journal, "/unpaid")).contains("Lisbon");
    }

    @Test
    void listNamesTheActorsClassRatherThanTheFormatMarker() {
        assertThat(run("list", journal).lines().filter(line -> line.contains("$Crate")))
                .hasSize(2);
    }

    @Test
    void anImportedTombstoneEqualsTheOriginal() throws IOException {
        var other = exportedAndImported("/discarded");

        // The original ends with the time and the message of its change, which are not part of the state.
        assertThat(firstEntry(journal, "/discarded")).startsWith(firstEntry(other, "/discarded"));
        try (var system = system(other)) {
            assertThat(system.actor("discarded", CrateRef.spec()).ask(new Crate.Show()))
                    .isEmpty();
        }
    }

    @Test
    void anImportedStashIsHandledOnce() throws IOException {
        try (var system = system(exportedAndImported("/unpaid"))) {
            var crate = system.actor("unpaid", CrateRef.spec());

            crate.ask(new Crate.Pay());

            assertThat(crate.ask(new Crate.Show())).containsExactly("labeled", "paid", "Lisbon");
        }
    }
}
