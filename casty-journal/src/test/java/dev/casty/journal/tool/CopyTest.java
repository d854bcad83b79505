package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.FileJournal;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.postgres.journal.StateTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrates a system from a directory to a database and back. {@link CopyClusterTest} covers clusters. */
@Slow
class CopyTest {
    @TempDir
    Path directory;

    private final String url = TestServer.url();

    @AfterEach
    void open() {
        Warehouse.isClosed = false;
    }

    private Path folder(String name) {
        return directory.resolve(name);
    }

    private Run run(String... arguments) {
        return Run.of(directory, arguments);
    }

    /** Runs a command that must succeed. */
    private String done(String... arguments) {
        var run = run(arguments);
        assertThat(run.err()).isEmpty();
        assertThat(run.status()).as(run.out()).isZero();
        return run.out().replace(url, "URL");
    }

    private static WarehouseRef warehouse(ActorSystem system) {
        return system.actor("warehouse", WarehouseRef.spec());
    }

    static void awaitTaken(WarehouseRef warehouse, String... all) throws InterruptedException {
        await(() -> warehouse.ask(new Warehouse.All()).size() >= all.length);
        assertThat(warehouse.ask(new Warehouse.All())).containsExactlyInAnyOrder(all);
    }

    static void await(BooleanSupplier condition) throws InterruptedException {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - begin).isLessThan(TimeUnit.MINUTES.toNanos(2));
            Thread.sleep(20);
        }
    }

    private void fill() {
        Warehouse.isClosed = true;
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(FileJournal.at(folder("old")))
                .build()) {
            var parcel = system.actor("parcel", ParcelRef.spec(warehouse(system)));
            parcel.ask(new Parcel.Put("cup"));
            parcel.ask(new Parcel.Put("pot"));
        }
        Warehouse.isClosed = false;
    }

    @Test
    void actorsResumeAfterACopyToADatabaseAndBack() throws InterruptedException {
        fill();
        var old = folder("old").toString();
        assertThat(done("copy", old, url, "--dry-run"))
                .startsWith("would copy 1 actor with 1 reminder and 2 pending deliveries, ");
        assertThat(done("copy", old, url))
                .startsWith("copied 1 actor with 1 reminder and 2 pending deliveries, ")
                .contains("from DIR/old to URL");

        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(TestServer.journal(url))
                .build()) {
            awaitTaken(warehouse(system), "cup", "pot");
            var parcel = system.actor("parcel", ParcelRef.spec(warehouse(system)));
            assertThat(parcel.ask(new Parcel.Look())).containsExactly("cup", "pot");
            parcel.ask(new Parcel.Put("jug"));
            awaitTaken(warehouse(system), "cup", "pot", "jug");
        }

        assertThat(done("copy", url, folder("new").toString())).startsWith("copied 2 actors with 1 reminder");
        assertThat(done("verify", folder("new").toString())).contains("whole");
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(FileJournal.at(folder("new")))
                .build()) {
            var parcel = system.actor("parcel", ParcelRef.spec(warehouse(system)));
            assertThat(parcel.ask(new Parcel.Look())).containsExactly("cup", "pot", "jug");
            parcel.ask(new Parcel.Put("lid"));
            awaitTaken(warehouse(system), "cup", "pot", "jug", "lid");
        }
    }

    @Test
    void allCommandsWorkOnADatabase() {
        fill();
        done("copy", folder("old").toString(), url);
        assertThat(done("list", url))
                .containsPattern("/parcel +dev.casty.journal.tool.Parcel +\\d+ +\\d+ +\\d+ +to be woken");
        assertThat(done("show", url, "/parcel", "--entries"))
                .contains("things (Map<String, int>): {\"cup\": 1, \"pot\": 1}", "reminders:", "to deliver:")
                .contains(" in the database, ");
        assertThat(done("verify", url)).contains("1 actor, 0 deleted", "whole");
        assertThat(done("explain", url)).contains("whole");
        assertThat(done("dead-letters", url)).contains("no dead letters");
        assertThat(done("export", url, "/parcel", folder("parcel.txt").toString()))
                .contains("wrote the state of /parcel");
        assertThat(done("delete", url, "/parcel", "--yes")).contains("deleted the state of /parcel");
        assertThat(done("list", url)).contains("deleted");
        assertThat(done("import", url, folder("parcel.txt").toString())).contains("/parcel has the state of");
        assertThat(done("show", url, "/parcel")).contains("{\"cup\": 1, \"pot\": 1}");
    }

    @Test
    void aTargetWithActorsIsLeftAlone() throws IOException {
        fill();
        var old = folder("old").toString();
        done("copy", old, url);
        assertThat(run("copy", old, url).err())
                .contains("nothing was copied: ", " already has /parcel", "?prefix=new_");
        Files.createDirectories(folder("full"));
        Files.writeString(folder("full").resolve("a.txt"), "x");
        assertThat(run("copy", url, folder("full").toString()).err())
                .contains("DIR/full already has a.txt. Specify a directory that is empty");
        assertThat(run("copy", url, old).err()).contains("DIR/old already has ", ".segment");
    }

    @Test
    void aDatabaseInUseCanBeCopiedButADirectoryInUseCannot() {
        fill();
        Warehouse.isClosed = true;
        var old = folder("old").toString();
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(FileJournal.at(folder("old")))
                .build()) {
            assertThat(system.name()).isNotEmpty();
            assertThat(run("copy", old, url).err()).contains("nothing was copied: ", "is locked by another process");
        }
        done("copy", old, url);
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(TestServer.journal(url))
                .build()) {
            assertThat(system.actor("parcel", ParcelRef.spec(warehouse(system))).ask(new Parcel.Look()))
                    .containsExactly("cup", "pot");
            assertThat(done("copy", url, folder("backup").toString())).startsWith("copied 1 actor ");
            assertThat(run("delete", url, "/parcel", "--yes").err()).contains("nothing was deleted", "is open already");
        }
        assertThat(done("show", folder("backup").toString(), "/parcel")).contains("{\"cup\": 1, \"pot\": 1}");
    }

    @Test
    void anInterruptedCopyCanBeRepeated() throws IOException {
        fill();
        var old = folder("old").toString();
        Files.createDirectories(folder("new").resolve("unfinished"));
        Files.writeString(folder("new").resolve("unfinished").resolve("0000000000000000001.segment"), "half");
        done("copy", old, folder("new").toString());
        assertThat(done("verify", folder("new").toString())).contains("whole");
        assertThat(folder("new").resolve("unfinished")).doesNotExist();

        try (var filling = StateTables.at(url, Map.of()).fill()) {
            filling.put("/parcel", -1, List.of(new Entry(Kind.CHANGE, new byte[] {(byte) 0x80})));
            assertThat(filling.written().find(_ -> true)).isEqualTo("/parcel");
        }
        done("copy", old, url);
        assertThat(done("show", url, "/parcel")).contains("{\"cup\": 1, \"pot\": 1}");
    }

    @Test
    void aSystemThatStartsWhileItsDatabaseIsFilledHasAllActors() throws Exception {
        var tables = StateTables.at(url, Map.of());
        CompletableFuture<Set<String>> keys;
        try (var filling = tables.fill()) {
            filling.put("/one", -1, List.of(new Entry(Kind.CHANGE, new byte[] {(byte) 0x80})));
            keys = CompletableFuture.supplyAsync(() -> {
                try (var open =
                        TestServer.journal(url).lease(Duration.ofMillis(1)).open()) {
                    return open.keys();
                }
            });
            TestServer.awaitLock();
            filling.put("/two", -1, List.of(new Entry(Kind.CHANGE, new byte[] {(byte) 0x80})));
            filling.commit();
        }
        assertThat(keys.join()).containsExactlyInAnyOrder("/one", "/two");
    }

    @Test
    void aDamagedJournalIsNotCopied() throws IOException {
        fill();
        var segment = folder("old").resolve("0000000000000000001.segment");
        var bytes = Files.readAllBytes(segment);
        bytes[30] ^= 1;
        Files.write(segment, bytes);
        var run = run("copy", folder("old").toString(), folder("new").toString());
        assertThat(run.status()).isEqualTo(ExitStatus.DAMAGED);
        assertThat(run.out()).contains("Nothing was copied: ", "is damaged at offset", "explain DIR/old");
        assertThat(folder("new")).doesNotExist();
    }

    @Test
    void aLargeStateIsCopied() {
        var text = "x".repeat(20 << 20);
        try (var journal = FileJournal.at(folder("old")).open()) {
            Shop.append(journal, "/large", 1, Kind.CHANGE, Shop.packed(out -> {
                out.packMapHeader(1);
                out.packString("text");
                out.packString(text);
            }));
            Shop.append(journal, "/large", 2, Kind.CHANGE, Shop.packed(out -> {
                out.packMapHeader(1);
                out.packString("more");
                out.packInt(7);
            }));
        }
        done("copy", folder("old").toString(), url);
        done("copy", url, folder("new").toString());
        try (var one = FileJournal.at(folder("old")).open();
                var other = FileJournal.at(folder("new")).open()) {
            var entries = other.read("/large").entries();
            assertThat(entries).hasSize(2);
            assertThat(entries.getFirst().payload())
                    .isEqualTo(one.read("/large").entries().getFirst().payload());
        }
    }

    @Test
    void aPasswordInTheUrlIsRefusedAndNotPrinted() {
        for (var each : new String[] {
            url + "&password=secret",
            "postgresql://casty:secret@127.0.0.1/shop",
            "postgrsql://casty:secret@127.0.0.1/shop",
            "jdbc:pg://127.0.0.1/shop?user=casty&password=secret"
        }) {
            var run = run("list", each);
            assertThat(run.status()).isEqualTo(ExitStatus.FAILED);
            assertThat(run.err()).contains("PGPASSWORD", "~/.pgpass").doesNotContain("secret");
        }
        assertThat(run("list", url).err()).contains("there are no tables test_");
    }
}
