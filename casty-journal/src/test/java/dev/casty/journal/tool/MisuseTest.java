package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests argument parsing and the error messages for incorrect usage. */
class MisuseTest {
    @TempDir
    Path directory;

    private void assertRefused(String message, String... args) {
        assertThat(Run.of(directory, args)).isEqualTo(new Run(2, "", "casty-journal: " + message + "\n"));
    }

    @Test
    void anUnknownCommandIsRejected() {
        var commands = "list, show, verify, explain, copy, export, import, delete, dead-letters, resend, drop, restore,"
                + " rescue, rename-cluster, upgrade-tables, help";
        assertRefused("which command? One of " + commands + "; `casty-journal help` explains them");
        assertRefused("there is no command 'lits' (did you mean list?); there are " + commands, "lits");
        assertRefused("there is no command 'eat'; there are " + commands, "eat", "x", "y");
    }

    @Test
    void wrongOperandCountsAndUnknownFlagsAreRejected() {
        assertRefused(
                "casty-journal list DIR, not 0 words after list. DIR is the journal's directory, or the URL of its"
                        + " database",
                "list");
        assertRefused(
                "casty-journal show DIR PATH [--entries] [--full], not 1 words after show. DIR is the journal's"
                        + " directory, or the URL of its database, PATH the actor's path, as `list` shows it",
                "show",
                "x");
        assertRefused(
                "show has no option --entrys (did you mean --entries?): casty-journal show DIR PATH [--entries]"
                        + " [--full]",
                "show",
                "x",
                "/y",
                "--entrys");
        assertRefused("list has no option --yes: casty-journal list DIR", "list", "x", "--yes");
    }

    @Test
    void flagsMayAppearAnywhereAndMoreThanOnce() {
        Shop.fill(directory);
        var expected = Run.of(directory, "show", directory.toString(), "/till", "--full");

        assertThat(Run.of(directory, "--full", "show", directory.toString(), "--full", "/till"))
                .isEqualTo(expected);
    }

    @Test
    void anOperandMayStartWithADashOrAnAtSign() throws IOException {
        var file = Files.writeString(directory.resolve("arguments"), "one two");
        for (var name : new String[] {"-x", "-1", "@" + file}) {
            assertThat(Run.of(directory, "list", name).err()).contains(" does not exist. ");
        }
    }

    @Test
    void aFlagTakesNoValue() {
        assertRefused(
                "delete has no option --yes=false: casty-journal delete DIR... PATH --yes [--purge] [--all-nodes]",
                "delete",
                "x",
                "/y",
                "--yes=false");
    }

    @Test
    void aClusterIsNotRescuedWhileAFounderMayBeAlive() throws IOException {
        Shop.fill(directory);
        try (var founder = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var address = "127.0.0.1:" + founder.getLocalPort();
            assertRefused(
                    "nothing was changed: something is listening at " + address + ", so that founder may be alive. If"
                            + " it is one of the surviving nodes, stop it. If other founders are alive too, restart the"
                            + " stopped ones, and the cluster recovers automatically",
                    "rescue",
                    address,
                    directory.toString(),
                    "--yes");
        }
        assertRefused("node-1 is not a founder address such as node-1:7100", "rescue", "node-1", "x");
    }

    @Test
    void eachWayOfMissingAJournalHasItsOwnMessage() throws IOException {
        var file = Files.writeString(directory.resolve("1.segment"), "");
        assertRefused(
                "DIR/none does not exist. Specify the directory that was passed to FileJournal.at(...)",
                "list",
                directory.resolve("none").toString());
        assertRefused(
                "DIR/1.segment is a file, not a directory. Specify the directory that contains it",
                "list",
                file.toString());
        var empty = Files.createDirectory(directory.resolve("empty")).toString();
        for (var command : new String[][] {{"list", empty}, {"delete", empty, "/a", "--yes"}}) {
            assertRefused(
                    "there is no journal in DIR/empty: it has no file named *.segment or safe.mark. Specify the"
                            + " directory that was passed to FileJournal.at(...)",
                    command);
        }
        assertThat(Path.of(empty)).isEmptyDirectory();
    }

    @Test
    void anInaccessibleJournalIsNotReportedAsMissing() throws IOException {
        var parent = Files.createDirectory(directory.resolve("parent"));
        var journal = parent.resolve("journal");
        Shop.fill(journal);
        assertThat(parent.toFile().setExecutable(false)).isTrue();
        try {
            assumeFalse(Files.exists(journal), "root may read everything");
            assertRefused(
                    "permission to read DIR/parent/journal was denied. Run the tool as the user that owns the journal",
                    "list",
                    journal.toString());
        } finally {
            assertThat(parent.toFile().setExecutable(true)).isTrue();
        }
    }

    @Test
    void anUnknownActorIsRejected() {
        Shop.fill(directory);
        assertRefused(
                "the journal in DIR has no actor /cart/ada (did you mean /carts/ada?); `casty-journal list DIR` shows"
                        + " its actors",
                "show",
                directory.toString(),
                "/cart/ada");
        assertRefused(
                "the journal in DIR has no actor /x\\u001b[2J; `casty-journal list DIR` shows its actors",
                "delete",
                "--yes",
                directory.toString(),
                "/x\u001b[2J");
    }

    /** This is how the JVM passes an umlaut when no locale is set, as in most containers. */
    @Test
    void aNameGarbledByTheLocaleGetsAHint() {
        Shop.fill(directory);
        assertRefused(
                "the journal in DIR has no actor /j\uFFFD\uFFFDrg; `casty-journal list DIR` shows its actors. The"
                        + " name has characters that this shell's locale can't represent; set LC_ALL=C.UTF-8",
                "show",
                directory.toString(),
                "/j\uFFFD\uFFFDrg");
    }

    @Test
    void helpAndVersionArePrinted() {
        Run.of(directory, "help").expect("help");
        assertThat(Run.of(directory, "show", "--help")).isEqualTo(Run.of(directory, "help"));
        assertThat(Run.of(directory, "--version").out()).matches("casty-journal \\d.*\n");
    }

    @Test
    void anEmptyJournalIsIntact() {
        Shop.journal(directory).open().close();
        assertThat(Run.of(directory, "list", directory.toString()))
                .isEqualTo(new Run(0, "no actor has a state here\n", ""));
        assertThat(Run.of(directory, "verify", directory.toString()).status()).isZero();
        assertThat(Run.of(directory, "explain", directory.toString()).status()).isZero();
    }
}
