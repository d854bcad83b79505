package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.Supervision;
import dev.casty.codec.Unpacker;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.Entry;
import dev.casty.testkit.Simulation;
import dev.casty.tests.durable.Shelf.AddToBoth;
import dev.casty.tests.durable.Shelf.Contents;
import dev.casty.tests.durable.Shelf.Fill;
import dev.casty.tests.durable.Shelf.Look;
import dev.casty.tests.durable.Shelf.Put;
import dev.casty.tests.durable.Shelf.Share;
import dev.casty.tests.durable.Shelf.Shuffle;
import dev.casty.tests.patience.PatientSystem;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests collection fields that are persisted as incremental edits. */
class EditsTest {
    private static final int SEEDS = Depth.scaled(200);
    private static final int SMALL = 64 << 10;
    private static final Supervision TOLERANT = Supervision.restart().maxRestarts(1_000_000);

    private final SlowJournal journal = new SlowJournal();
    private ActorSystem system = open();

    private ActorSystem open() {
        return PatientSystem.builder().journal(journal).build();
    }

    private void reopen() {
        system.close();
        system = open();
    }

    @AfterEach
    void close() {
        system.close();
    }

    private ShelfRef shelf() {
        return system.actor("shelf", ShelfRef.spec().supervision(TOLERANT));
    }

    @Test
    void onePutIntoALargeMapWritesOneEntry() {
        shelf().ask(new Fill(100_000));
        int before = journal.bytes();

        shelf().ask(new Put("one more", 7));

        assertThat(journal.bytes() - before).isBetween(10, 200);
        reopen();
        var found = shelf().ask(new Look()).books();
        assertThat(found).hasSize(100_001).containsEntry("one more", new Shelf.Book("one more", 7));
        assertThat(List.copyOf(found.keySet()).getLast()).isEqualTo("one more");
    }

    @Test
    void oneRefPutIntoALargeMapWritesOneEntry() {
        var directory = system.actor("directory", DirectoryRef.spec());
        for (int i = 0; i < 200; i++) {
            directory.ask(new Directory.Enter("shelf " + i, shelf()));
        }
        int before = journal.bytes();

        directory.ask(new Directory.Enter("one more", shelf()));

        assertThat(journal.bytes() - before).isBetween(10, 200);
        reopen();
        shelf().ask(new Put("found", 1));
        var found = system.actor("directory", DirectoryRef.spec()).ask(new Directory.Find("one more"));
        assertThat(found.ask(new Look()).books()).containsKey("found");
    }

    /** Both refs are stored as the same path. */
    @Test
    void removingARefFromASetKeepsItsSuccessorWithTheSamePath() {
        var directory = system.actor("directory", DirectoryRef.spec());
        var former = shelf();
        directory.ask(new Directory.Open(former));
        system.stop(former);
        directory.ask(new Directory.Open(shelf()));
        directory.ask(new Directory.Close(former));
        assertThat(directory.ask(new Directory.CountOpen())).isEqualTo(1);

        reopen();

        assertThat(system.actor("directory", DirectoryRef.spec()).ask(new Directory.CountOpen()))
                .isEqualTo(1);
    }

    @Test
    void aFailedHandlersEditsAreRolledBack() {
        shelf().ask(new Fill(50));
        var before = shelf().ask(new Look());

        assertThatThrownBy(() -> shelf().ask(new Shuffle(1, 100, true))).isInstanceOf(ActorFailedException.class);

        assertThat(contents(shelf().ask(new Look()))).isEqualTo(contents(before));
        shelf().ask(new Put("after", 1));
        reopen();
        assertThat(shelf().ask(new Look()).books()).hasSize(51).containsKey("after");
    }

    @Test
    void aCollectionInTwoFieldsIsWrittenForBoth() {
        shelf().ask(new Share());
        shelf().ask(new AddToBoth("more"));

        reopen();

        assertThat(shelf().ask(new Look()).first()).containsExactly("shared", "more");
        assertThat(shelf().ask(new Look()).second()).containsExactly("shared", "more");
    }

    private void assertGalleryIsRecovered(String name) {
        var before = system.actor(name, GalleryRef.spec()).ask(new Gallery.Look());

        reopen();

        assertThat(system.actor(name, GalleryRef.spec()).ask(new Gallery.Look()))
                .isEqualTo(before);
    }

    @Test
    void aCollectionInFieldsOfDifferentTypesIsWrittenWithEachFieldsType() {
        var gallery = system.actor("gallery", GalleryRef.spec());
        gallery.ask(new Gallery.Hang(new Gallery.Picture("one")));
        gallery.ask(new Gallery.Hang(new Gallery.Picture("two")));

        assertGalleryIsRecovered("gallery");
    }

    @Test
    void aSnapshotAlsoWritesASharedCollectionWithEachFieldsType() {
        var written = new ArrayList<Entry.Kind>();
        journal.onWrite((key, entry) -> written.add(entry.kind()));
        var gallery = system.actor("gallery", GalleryRef.spec());
        while (!written.contains(Entry.Kind.SNAPSHOT)) {
            gallery.ask(new Gallery.Hang(new Gallery.Picture("one more")));
        }

        assertGalleryIsRecovered("gallery");
    }

    @Test
    void storingAnotherActorsCollectionDoesNotStealItsEdits() {
        var lender = system.actor("lender", GalleryRef.spec());
        var borrower = system.actor("borrower", GalleryRef.spec());
        lender.ask(new Gallery.Hang(new Gallery.Picture("one")));
        lender.ask(new Gallery.Lend(new Gallery.Picture("two"), borrower));

        assertGalleryIsRecovered("lender");
    }

    @Test
    void editsAreRecoveredWhicheverCollectionTheConstructorCreates() {
        var rack = system.actor("rack", RackRef.spec());
        rack.ask(new Rack.Clear());
        rack.ask(new Rack.Add("blue"));
        rack.ask(new Rack.Add("Red"));
        rack.ask(new Rack.Add("red"));

        reopen();

        // Both labels survive, although the constructor's set would keep only one. The owners use its ordering.
        assertThat(system.actor("rack", RackRef.spec()).ask(new Rack.Look()))
                .isEqualTo("[blue, Red, red] [blue, Red, red] [r, b] {last=red} [blue, Red, red]");
    }

    @Test
    void randomEditsAreRecoveredExactly() {
        Seeds.forEach(SEEDS, seed -> {
            var random = new Random(seed);
            var model = new Shelf();
            var name = "shelf-" + seed;
            for (int step = 0; step < 20; step++) {
                var order = new Shuffle(random.nextLong(), random.nextInt(30), random.nextInt(5) == 0);
                var shelf = system.actor(name, ShelfRef.spec().supervision(TOLERANT));
                if (order.fail()) {
                    assertThatThrownBy(() -> shelf.ask(order)).isInstanceOf(ActorFailedException.class);
                } else {
                    shelf.ask(order);
                    Shelf.shuffle(order, model);
                }
                if (random.nextInt(6) == 0) {
                    reopen();
                }
            }
            reopen();
            var found = system.actor(name, ShelfRef.spec()).ask(new Look());
            assertThat(contents(found)).isEqualTo(contents(model.look(new Look())));
        });
    }

    @Test
    void coalescedEditsAreReplayedInOrder() {
        var handlers = new LongAdder();
        var entries = new LongAdder();
        Seeds.forEach(SEEDS, seed -> {
            var simulated = new SlowJournal().hold().allowCoalescing();
            var model = new Shelf();
            handlers.add(shuffleTogether(seed, simulated, model));
            entries.add(simulated.appends());
            Simulation.run(seed, simulated, simulation -> {
                var found = simulation.system().actor("shelf", ShelfRef.spec()).ask(new Look());
                assertThat(contents(found)).isEqualTo(contents(model.look(new Look())));
            });
        });
        Seeds.checkSample(SEEDS, () -> assertThat(entries.sum()).isLessThan(handlers.sum() / 2));
    }

    /** Runs handlers, often while earlier changes are still unwritten, and returns how many changed the state. */
    private static int shuffleTogether(long seed, SlowJournal journal, Shelf model) {
        var random = new Random(seed);
        var replies = new ArrayList<CompletableFuture<?>>();
        Simulation.run(seed, journal, simulation -> {
            var shelf = simulation.system().actor("shelf", ShelfRef.spec());
            for (int step = 0; step < 20; step++) {
                var order = new Shuffle(random.nextLong(), 1 + random.nextInt(5), false);
                replies.add(shelf.askAsync(order));
                Shelf.shuffle(order, model);
                if (random.nextInt(6) == 0) {
                    simulation.advance(Duration.ofMillis(1));
                    journal.write();
                }
            }
            simulation.advance(Duration.ofMillis(1));
            journal.writeAll();
        });
        assertThat(replies).allMatch(CompletableFuture::isDone);
        return replies.size();
    }

    /** A large state is encoded by another worker, and the simulation decides when. */
    @Test
    void changesMadeWhileASnapshotIsEncodedAreAppendedToIt() {
        var withChanges = new LongAdder();
        Seeds.forEach(SEEDS / 10, seed -> {
            var snapshots = new ArrayList<byte[]>();
            var simulated = new SlowJournal().hold().allowCoalescing().onWrite((key, entry) -> {
                if (entry.kind() == Entry.Kind.SNAPSHOT) {
                    snapshots.add(entry.payload());
                }
            });
            var model = new Shelf();
            putLongTitles(seed, simulated, model);
            withChanges.add(
                    (int) snapshots.stream().filter(EditsTest::hasChangesBehind).count());
            Simulation.run(seed, simulated, simulation -> {
                var found = simulation.system().actor("shelf", ShelfRef.spec()).ask(new Look());
                assertThat(contents(found)).isEqualTo(contents(model.look(new Look())));
            });
        });
        Seeds.checkSample(SEEDS / 10, () -> assertThat(withChanges.sum()).isPositive());
    }

    private static void putLongTitles(long seed, SlowJournal journal, Shelf model) {
        var random = new Random(seed);
        var replies = new ArrayList<CompletableFuture<?>>();
        Simulation.run(seed, journal, simulation -> {
            var shelf = simulation.system().actor("shelf", ShelfRef.spec().supervision(Supervision.stop()));
            for (int step = 0; step < 600; step++) {
                var put = new Put("long ".repeat(20) + step, step);
                var order = new Shuffle(random.nextLong(), random.nextInt(5), false);
                replies.add(shelf.askAsync(put));
                replies.add(shelf.askAsync(order));
                model.put(put);
                Shelf.shuffle(order, model);
                if (random.nextInt(6) == 0) {
                    simulation.advance(Duration.ofMillis(1));
                    journal.write();
                }
            }
            simulation.advance(Duration.ofMillis(1));
            journal.writeAll();
        });
        assertThat(replies).allMatch(each -> each.state() == Future.State.SUCCESS);
    }

    private static boolean hasChangesBehind(byte[] snapshot) {
        var in = new Unpacker(Unpooled.wrappedBuffer(snapshot));
        in.skip();
        return in.hasRemaining();
    }

    @Test
    void aSnapshotEncodedDuringARestartDoesNotRejectLaterChanges() {
        var simulated = new SlowJournal();
        Simulation.run(1, simulated, simulation -> {
            var shelf = simulation.system().actor("shelf", ShelfRef.spec().supervision(TOLERANT));
            shelf.ask(new Put("first", 1));
            simulated.hold();
            shelf.send(new Fill(5_000));
            shelf.send(new Shuffle(1, 0, true));
            simulation.advance(Duration.ofMillis(1));
            simulated.write();
            var next = shelf.askAsync(new Put("next", 1));
            simulation.advance(Duration.ofSeconds(1));

            simulated.writeAll();

            assertThat(next).isCompleted();
        });
    }

    @Test
    void aCollectionIsRecoveredInTheClassThatTheConstructorCreated() {
        for (var name : List.of("c", "B", "a", "d")) {
            system.actor("drawer", DrawerRef.spec()).ask(new Drawer.Add(name));
        }
        reopen();
        var drawer = system.actor("drawer", DrawerRef.spec());
        drawer.ask(new Drawer.Add("bb"));
        drawer.ask(new Drawer.Drop("A"));
        reopen();
        var names = system.actor("drawer", DrawerRef.spec()).ask(new Drawer.Names());

        assertThat(names)
                .containsExactly(
                        List.of("B", "a", "bb", "c", "d"),
                        List.of("B", "bb", "c", "d"),
                        List.of("a", "d", "bb"),
                        List.of("bb"));
    }

    @Test
    void aStateTooLargeForASnapshotIsStoredAsChanges() {
        var small = new SlowJournal().take(SMALL);
        small.onWrite((key, entry) -> assertThat(entry.payload()).hasSizeLessThanOrEqualTo(SMALL));
        for (int run = 1; run <= 2; run++) {
            try (var other = PatientSystem.builder().journal(small).build()) {
                var shelf = other.actor("shelf", ShelfRef.spec());
                put(shelf, 5_000, "run " + run);
                assertThat(shelf.ask(new Look()).books()).hasSize(run * 5_000);
            }
        }
    }

    private static void put(ShelfRef shelf, int books, String series) {
        for (int book = 0; book < books; book++) {
            shelf.send(new Put(series + ", the " + book + "th book", book));
        }
    }

    /** Converts to lists, because map and set equality ignores order. */
    private static Object contents(Contents all) {
        return new ArrayList<Object>(List.of(
                new ArrayList<>(all.books().entrySet()),
                all.row(),
                new ArrayList<>(all.years()),
                new ArrayList<>(all.visitors()),
                all.first(),
                all.second()));
    }
}
