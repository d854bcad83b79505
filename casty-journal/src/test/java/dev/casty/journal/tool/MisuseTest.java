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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests argument parsing and the error messages for incorrect usage. */
class MisuseTest {
    @TempDir
    Path directory;

    private void assertRefused(String message, String... args) {
        assertThat(Run.of(directory, args)).isEqualTo(new Run(2, "", "casty-journal: " + message + "\n"));
    }

    @Test
    void anUnknownCommandIsRejected() {
        assertRefused("a command is required; see `casty-journal --help`");
        assertRefused("a command is required; see `casty-journal live --help`", "live");
        assertRefused("Unmatched argument at index 0: 'lits' (did you mean list?); see `casty-journal --help`", "lits");
        assertRefused("Unmatched arguments from index 0: 'fly', 'x'; see `casty-journal --help`", "fly", "x");
    }

    @Test
    void wrongOperandCountsAreRejected() {
        assertRefused("Missing required parameter: 'DIR'; see `casty-journal list --help`", "list");
        assertRefused("Missing required parameter: 'TO'; see `casty-journal copy --help`", "copy", "x");
        assertRefused(
                "Unmatched argument at index 2: '\\u001b[2J'; see `casty-journal list --help`", "list", "x", "\033[2J");
    }

    @Test
    void anUnknownFlagIsNotTakenForAnOperand() {
        assertRefused("Unknown option: '--yes'; see `casty-journal list --help`", "list", "x", "--yes");
        assertRefused(
                "Unknown option: '--dryrun' (did you mean --dry-run?); see `casty-journal copy --help`",
                "copy",
                "x",
                "y",
                "--dryrun");
    }

    @Test
    void flagsMayAppearAmongTheOperandsAndMoreThanOnce() {
        Shop.fill(directory);
        var expected = Run.of(directory, "show", directory.toString(), "/till", "--full");

        assertThat(expected.status()).isZero();
        assertThat(Run.of(directory, "show", "--full", directory.toString(), "--full", "/till"))
                .isEqualTo(expected);
    }

    @Test
    void anOperandMayStartWithADashOrAnAtSignOrBeTheNameOfACommand() throws IOException {
        var file = Files.writeString(directory.resolve("arguments"), "one two");
        for (var name : new String[] {"-1", "@" + file, "show"}) {
            assertThat(Run.of(directory, "list", name).err()).contains(" does not exist. ");
        }
        assertThat(Run.of(directory, "list", "--", "-x").err()).contains("-x does not exist. ");
    }

    @Test
    void aFlagTakesNoValue() {
        assertRefused(
                "option '--yes' should be specified without 'false' parameter; see `casty-journal delete --help`",
                "delete",
                "x",
                "/y",
                "--yes=false");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql://ada:secret@db.invalid/shop",
                "lits postgresql://ada:secret@db.invalid/shop",
                "list x postgresql://db.invalid/shop?user=ada&password=secret",
                "list x --password secret",
                "delete x /y --yes=postgresql://ada:secret@db.invalid/shop",
                "live nodes x https://ada:secret@shop.invalid"
            })
    void aUsageErrorDoesNotRepeatAPassword(String line) {
        var run = Run.of(directory, line.split(" ", -1));

        assertThat(run.status()).isEqualTo(2);
        assertThat(run.out() + run.err()).contains("may contain a password").doesNotContain("secret");
    }

    @Test
    void aTableCommandNeedsADatabase() {
        assertRefused(
                "URL must be the URL of a database, such as postgresql://user@host/shop",
                "rename-cluster",
                directory.toString(),
                "a",
                "b");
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
        Run.of(directory, "help", "delete").expect("help-delete");
        assertThat(Run.of(directory, "--help")).isEqualTo(Run.of(directory, "help"));
        assertThat(Run.of(directory, "delete", "--help")).isEqualTo(Run.of(directory, "help", "delete"));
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
