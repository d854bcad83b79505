package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.tool.console.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands on an intact journal. */
class CommandsTest {
    @TempDir
    Path directory;

    @BeforeEach
    void fill() {
        Shop.fill(directory);
    }

    private Run run(String command, String... args) {
        var all = new String[args.length + 2];
        all[0] = command;
        all[1] = directory.toString();
        System.arraycopy(args, 0, all, 2, args.length);
        return Run.of(directory, all);
    }

    @Test
    void listShowsTheActors() {
        run("list").expect("list");
    }

    @Test
    void showPrintsFieldsAndBehaviors() {
        run("show", "/carts/ada").expect("show");
    }

    @Test
    void showPrintsEachEntryOnRequest() {
        run("show", "/carts/ada", "--entries").expect("show-entries");
    }

    @Test
    void showTruncatesLongValues() {
        run("show", "/carts/bob").expect("show-cut");
    }

    @Test
    void showWithFullTruncatesNothing() {
        run("show", "--full", "/carts/bob").expect("show-full");
    }

    @Test
    void anActorMayBeNamedAsListPrintsIt() {
        try (var journal = Shop.journal(directory).open()) {
            Shop.append(journal, "/carts/a\tb", 1, Kind.CHANGE, Shop.packed(out -> out.packMapHeader(0)));
        }
        assertThat(run("list").out()).contains("/carts/a\\u0009b ");
        assertThat(run("show", "/carts/a\\u0009b").out()).startsWith("actor: /carts/a\\u0009b\n");
        assertThat(run("delete", "/carts/a\\u0009b", "--yes").status()).isZero();
        assertThat(run("show", "/carts/a\tb").out()).contains("deleted");
    }

    @Test
    void showReportsADeletedActor() {
        run("show", "/carts/eve").expect("show-deleted");
    }

    private void writeCart(String path, long sequence, String notes) {
        try (var journal = Shop.journal(directory).open()) {
            Shop.append(journal, path, sequence, Kind.CHANGE, Shop.packed(out -> {
                out.packMapHeader(3);
                out.packString("@type");
                out.packString("shop.Cart");
                out.packString("notes");
                out.packString(notes);
                out.packString("orders");
                out.packInt(7);
            }));
        }
    }

    @Test
    void aRecreatedActorIsShownLikeAnyOther() {
        writeCart("/carts/eve", 3, "");
        assertThat(run("list").out()).containsPattern("/carts/eve +shop.Cart +3 +1 ");
        assertThat(run("show", "/carts/eve").out())
                .contains("class: shop.Cart", "entries: 1, the last has number 3", "orders: 7")
                .doesNotContain("not in the form");
    }

    @Test
    void aStateLargerThanASegmentIsShownLikeAnyOther() {
        writeCart("/carts/fay", 1, "x".repeat(5_000));
        assertThat(run("show", "/carts/fay", "--entries").out()).containsPattern("orders: 7(?s:.)*, in 6 pieces");
        assertThat(run("verify").status()).isEqualTo(ExitStatus.OK);
    }

    @Test
    void verifyAcceptsAnIntactJournal() {
        run("verify").expect("verify");
    }

    @Test
    void explainAcceptsAnIntactJournal() {
        run("explain").expect("explain-whole");
    }

    @Test
    void explainNamesAStateThatCannotBeRead() {
        try (var journal = Shop.journal(directory).open()) {
            Shop.append(journal, "/carts/zoe", 1, Kind.CHANGE, new byte[] {(byte) 0x81, (byte) 0xc1});
        }
        run("explain").expect("explain-contents");
        run("show", "/carts/zoe", "--entries").expect("show-contents");
        assertThat(run("list").out()).containsPattern("/carts/zoe +\\? ");
    }

    @Test
    void deleteDeletesTheStateOfOneActor() {
        assertThat(run("delete", "/carts/ada", "--yes")).isEqualTo(new Run(0, "deleted the state of /carts/ada\n", ""));

        assertThat(run("show", "/carts/ada").out()).isEqualTo("actor: /carts/ada\ndeleted, by entry 4\n");
        try (var journal = Shop.journal(directory).open()) {
            assertThat(journal.keys()).containsExactlyInAnyOrder("/carts/bob", "/till");
            assertThat(journal.read("/carts/ada").sequence()).isEqualTo(4);
        }
    }

    @Test
    void deleteRequiresConfirmation() {
        run("delete", "/carts/ada").expect("delete-unconfirmed");
        assertThat(run("list").out()).contains("/carts/ada  shop.Cart");
    }

    @Test
    void nothingIsDeletedTwice() {
        assertThat(run("delete", "/carts/eve", "--yes"))
                .isEqualTo(new Run(2, "", "casty-journal: the state of /carts/eve was already deleted, by entry 2\n"));
    }

    @Test
    void deleteNamesTheLockOfAJournalInUse() {
        try (var journal = Shop.journal(directory).open()) {
            run("delete", "/carts/ada", "--yes").expect("delete-in-use");
            assertThat(journal.keys()).contains("/carts/ada");
        }
    }

    @Test
    void readingARunningSystemsJournalSeesItsWritesAndDoesNotDisturbIt() throws IOException {
        try (var journal = Shop.journal(directory).open()) {
            Shop.append(journal, "/till", 2, Kind.CHANGE, counted(1));
            var before = filesInUse();
            assertThat(run("show", "/till").out()).contains("the last has number 2");
            assertThat(run("verify").status()).isZero();
            assertThat(filesInUse()).isEqualTo(before);
            Shop.append(journal, "/till", 3, Kind.CHANGE, counted(2));
        }
        assertThat(run("verify").status()).isZero();
    }

    private static byte[] counted(int sales) {
        return Shop.packed(out -> {
            out.packMapHeader(1);
            out.packString("sales");
            out.packInt(sales);
        });
    }

    @Test
    void readOnlyCommandsChangeNothing() throws IOException {
        var before = files();
        for (var command : new String[] {"list", "verify", "explain"}) {
            run(command);
        }
        run("show", "/till", "--entries", "--full");
        assertThat(files()).isEqualTo(before);
    }

    /** Omits the spare segment, which an idle system fills with zeros. */
    private Map<String, String> filesInUse() throws IOException {
        var files = files();
        files.remove("next.spare");
        return files;
    }

    private Map<String, String> files() throws IOException {
        var files = new HashMap<String, String>();
        try (var all = Files.list(directory)) {
            for (var each : all.toList()) {
                files.put(
                        each.getFileName().toString(),
                        Files.getLastModifiedTime(each) + " " + Arrays.hashCode(Files.readAllBytes(each)));
            }
        }
        return files;
    }

    @Test
    void liveHasItsOwnHelp() {
        assertThat(Run.of(directory, "live", "--help").out()).contains("retry").doesNotContain("rename-cluster");
    }
}
