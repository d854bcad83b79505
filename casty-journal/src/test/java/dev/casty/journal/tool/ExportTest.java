package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.FileJournal;
import dev.casty.journal.tool.console.ExitStatus;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests exporting states as text and importing them again. */
class ExportTest {
    @TempDir
    Path directory;

    private Path journal;
    private Path file;

    @BeforeEach
    void fill() {
        journal = directory.resolve("journal");
        file = directory.resolve("state.txt");
        Shop.fill(journal);
    }

    private Run run(String command, Object... args) {
        var all = new String[args.length + 1];
        all[0] = command;
        for (int i = 0; i < args.length; i++) {
            all[i + 1] = args[i].toString();
        }
        return Run.of(directory, all);
    }

    private void replaceInFile(String text, String by) throws IOException {
        var before = Files.readString(file);
        assertThat(before).contains(text);
        Files.writeString(file, before.replace(text, by));
    }

    @Test
    void anExportedStateIsReadableText() throws IOException {
        run("export", journal, "/carts/ada", file).expect("export");
        assertThat(file).hasSameTextualContentAs(Path.of("src/test/resources/expected/exported.txt"));
    }

    @Test
    void importingIntoAnotherJournalReproducesTheStateExactly() throws IOException {
        assertThat(run("export", journal, "/carts/bob", file).status()).isZero();
        var other = Files.createDirectory(directory.resolve("other"));
        run("import", other, file).expect("import");

        assertThat(payload(other, "/carts/bob")).isEqualTo(payload(journal, "/carts/bob"));
    }

    private static byte[] payload(Path directory, String path) {
        try (var journal = Shop.journal(directory).open()) {
            return journal.read(path).entries().getFirst().payload();
        }
    }

    @Test
    void anActorResumesWithTheEditedState() throws IOException {
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(FileJournal.at(journal))
                .build()) {
            OrderRef order = system.actor("order-17", OrderRef.spec());
            order.ask(new Order.Add("teapot", new BigDecimal("29.99")));
            order.ask(new Order.Add("kettle", new BigDecimal("49.90")));
        }
        assertThat(run("export", journal, "/order-17", file).status()).isZero();
        replaceInFile("kettle", "samovar");

        assertThat(run("import", journal, file, "--yes").status()).isZero();
        assertThat(run("show", journal, "/order-17").out()).contains("samovar").doesNotContain("kettle");
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(FileJournal.at(journal))
                .build()) {
            OrderRef order = system.actor("order-17", OrderRef.spec());
            order.ask(new Order.Pay("4000 1234"));
        }
        assertThat(run("show", journal, "/order-17").out()).contains("samovar", "4000 1234");
    }

    @Test
    void aStateKeepsTheTypesOfItsFields() throws IOException {
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(FileJournal.at(journal))
                .build()) {
            OrderRef order = system.actor("order-17", OrderRef.spec());
            order.ask(new Order.Add("teapot", new BigDecimal("29.99")));
            order.ask(new Order.Pay("4000 1234"));
        }
        var before = run("show", journal, "/order-17").out();
        assertThat(before).contains("changes (int): 2");
        run("export", journal, "/order-17", file);
        assertThat(run("import", journal, file, "--yes").status()).isZero();
        assertThat(run("show", journal, "/order-17").out()).contains(before.substring(before.indexOf("behaviours")));

        replaceInFile("\"changes\": 2,", "");
        assertThat(run("import", journal, file, "--yes").err())
                .contains("\"@\" has the types of 4 values, but the entry has 3");
    }

    @Test
    void nothingIsOverwrittenWithoutConfirmation() {
        run("export", journal, "/carts/ada", file);
        run("export", journal, "/carts/ada", file).expect("export-again");
        run("import", journal, file).expect("import-unconfirmed");
        assertThat(run("import", journal, file, "--yes").status()).isZero();
    }

    @Test
    void importIntoAJournalInUseIsRejected() {
        run("export", journal, "/till", file);
        try (var open = Shop.journal(journal).open()) {
            assertThat(run("import", journal, file, "--yes").err())
                    .contains(
                            "nothing was imported: the journal DIR/journal can't be opened",
                            "stop the other system first");
            assertThat(open.read("/till").sequence()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        "teapot": 2  | "teapot" 2       | line 4, column 54: expected ':' after a key; found '2'
        "teapot": 2  | "teapot": 2, 3   | expected ':' after a key; found '}'
        "teapot": 2  | "teapot": two    | expected a value: a number of up to 64 bits
        "teapot": 2  | "teapot": 99999999999999999999 | expected a value: a number of up to 64 bits
        "teapot": 2  | "teapot": h'0'   | expected two hexadecimal digits for each byte, as in h'00ff'; found h'0'
        "teapot": 2  | "teapot": 2, "teapot": 3 | expected unique keys in a map
        CheckedOut": {}}]} | CheckedOut | expected a string that ends with " on the same line
        "items"      | "itmes"          | /carts/ada has no field itmes (did you mean items?)
        {"teapot": 2}| 7                | has a map in the field items, and the file has a number
        shop.Cart    | shop.Till        | /carts/ada is a shop.Cart, and the file has the state of a shop.Till
        "@behaviors" | "@behaviours"    | unknown key @behaviours in the state (did you mean @behaviors?)
        "@type"      | "type"           | lacks "@type", the class of the actor
        "format": 1  | "format": 2      | expected {"format": 1, "actor": PATH, "state": {..}}
        "actor"      | "path"           | unexpected key "path"
        /carts/ada   | carts            | "carts" is not an actor path
        /carts/ada   | quorum-3:/ada    | the actor's spec is unknown
        """)
    void anInvalidFileIsRejectedWithTheReason(String text, String by, String reason) throws IOException {
        run("export", journal, "/carts/ada", file);
        replaceInFile(text, by);
        var before = payload(journal, "/carts/ada");

        var refused = run("import", journal, file, "--yes");

        assertThat(refused.err())
                .startsWith("casty-journal: nothing was imported: ")
                .contains(reason);
        assertThat(refused.status()).isEqualTo(ExitStatus.FAILED);
        assertThat(payload(journal, "/carts/ada")).isEqualTo(before);
    }

    @Test
    void aDeletedStateIsNotExported() {
        assertThat(run("export", journal, "/carts/eve", file).err())
                .isEqualTo("casty-journal: /carts/eve was not exported: its state was deleted\n");
        assertThat(file).doesNotExist();
    }

    @Test
    void addingAFieldKeepsTheMarksOfTheOthers() throws IOException {
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(FileJournal.at(journal))
                .build()) {
            system.actor("order-17", OrderRef.spec()).ask(new Order.Add("teapot", new BigDecimal("29.99")));
        }
        run("export", journal, "/order-17", file);
        var exported = Files.readString(file);
        var marks = Pattern.compile("\"\\w+\": \"[^\"]*\\|[^\"]*\"")
                .matcher(exported)
                .results()
                .map(MatchResult::group)
                .toList();
        replaceInFile("\"@marks\":", "\"note\": \"by hand\", \"@marks\":");
        var empty = Files.createDirectory(directory.resolve("empty"));
        Files.writeString(file, Files.readString(file).replaceFirst("\"@\": \"[^\"]*\",", ""));
        assertThat(run("import", empty, file, "--yes").status()).isZero();

        Files.delete(file);
        run("export", empty, "/order-17", file);
        assertThat(marks).isNotEmpty();
        assertThat(Files.readString(file)).contains(marks).contains("\"note\": \".|\"");
    }

    @Test
    void editsThatOnlyTheClassCanApplyStayEdits() throws IOException {
        try (var open = Shop.journal(journal).open()) {
            for (int number = 1; number <= 3; number++) {
                int value = number;
                Shop.append(open, "/odd", number, Kind.CHANGE, Shop.packed(out -> {
                    out.packMapHeader(1);
                    out.packString(value == 1 ? "lines" : "@edits");
                    if (value > 1) {
                        out.packMapHeader(1);
                        out.packString("lines");
                    }
                    out.packArrayHeader(2);
                    out.packInt(99);
                    out.packInt(value);
                }));
            }
        }
        run("export", journal, "/odd", file);
        assertThat(Files.readString(file))
                .contains("\"state\": {\"lines\": [99, 1], \"@edits\": {\"lines\": [99, 2, 99, 3]}}");
    }

    @Test
    void statesInAnotherModulesFormatAreTreatedAsActors() {
        var cart = payload(journal, "/carts/bob");
        try (var open = Shop.journal(journal).open()) {
            Shop.append(open, FramedForm.PREFIX + "copy:/bob", 1, Kind.SNAPSHOT, FramedForm.framed(cart));
            Shop.append(open, FramedForm.NOTE + "1", 1, Kind.SNAPSHOT, new byte[] {1});
        }
        run("list", journal).expect("list-copies");
        run("show", journal, "copy:/bob", "--entries").expect("show-copy");
        assertThat(run("show", journal, FramedForm.NOTE + "1").err()).contains("is not an actor");
        assertThat(run("explain", journal).out()).isEqualTo("This journal is whole.\n");

        run("export", journal, "copy:/bob", file);
        assertThat(run("import", journal, file, "--yes").out()).endsWith("Do the same elsewhere.\n");
        assertThat(payload(journal, FramedForm.PREFIX + "copy:/bob")).isEqualTo(FramedForm.framed(cart));

        assertThat(run("delete", journal, "copy:/bob", "--yes").out()).endsWith("Do the same elsewhere.\n");
        assertThat(run("show", journal, "copy:/bob").out()).contains("deleted");
    }
}
