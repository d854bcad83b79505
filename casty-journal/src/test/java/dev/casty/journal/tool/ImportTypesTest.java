package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.depth.Slow;
import dev.casty.journal.tool.console.ExitStatus;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An import checks each value against its type, and a failed export leaves no file. */
class ImportTypesTest {
    @Actor
    @Durable
    @Prefix("Invoice")
    static final class Invoice {
        record Fill() {}

        record Describe() {}

        enum Status {
            OPEN,
            PAID
        }

        sealed interface Payment {}

        record Card(byte digits) implements Payment {}

        record Cash() implements Payment {}

        record Line(
                String article, int quantity, @Nullable Integer discount, Optional<LocalDate> due, Payment payment) {}

        record Chain(@Nullable Chain next) {}

        long credit;
        float rate;
        Status status = Status.PAID;
        BigDecimal total = BigDecimal.ZERO;
        Map<Integer, List<Line>> lines = Map.of();
        Chain chain = new Chain(null);
        String note = "";

        @On
        void fill(Fill order) {
            credit = 1250;
            rate = 0.5f;
            status = Status.OPEN;
            total = new BigDecimal("12.50");
            var line = new Line("teapot", 2, 3, Optional.of(LocalDate.ofEpochDay(77)), new Card((byte) 16));
            lines = Map.of(41, List.of(line));
            note = "x".repeat(20_000);
        }

        @On
        String describe(Describe query) {
            return credit + " " + rate + " " + status + " " + total + " " + lines;
        }
    }

    @TempDir
    Path directory;

    private Path journal;
    private Path file;

    @BeforeEach
    void export() {
        journal = directory.resolve("journal");
        file = directory.resolve("state.txt");
        try (var system = start()) {
            system.actor("invoice", InvoiceRef.spec()).ask(new Invoice.Fill());
        }
        assertThat(Run.of(directory, "export", journal.toString(), "/invoice", file.toString())
                        .err())
                .isEmpty();
    }

    private ActorSystem start() {
        return ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(Shop.journal(journal))
                .build();
    }

    private String describe() {
        try (var system = start()) {
            return system.actor("invoice", InvoiceRef.spec()).ask(new Invoice.Describe());
        }
    }

    private void replace(String text, String by) throws IOException {
        var before = Files.readString(file);
        assertThat(before).contains(text);
        Files.writeString(file, before.replace(text, by));
    }

    private Run importInto(Path target) {
        return Run.of(directory, "import", target.toString(), file.toString(), "--yes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        "credit": 1250 | "credit": 1300.50       | credit must be a valid long, but is 1300.5
        [1250, 2]      | [1250]                  | total must be a valid BigDecimal, but is [1250]
        41:            | "41":                   | a key of lines must be a valid int, but is "41"
        "digits": 16   | "digits": "16"          | lines[][].payment.Card.digits must be a valid byte, but is "16"
        {"Card":       | {7:                     | lines[][].payment must be a map from one of Card, Cash
        "teapot"       | 7                       | lines[][].article must be a valid String, but is 7
        [77]           | 77                      | lines[][].due must be an optional
        [77]           | [77, 78]                | lines[][].due must be an optional
        [77]           | [null]                  | lines[][].due[] must not be null
        [77]           | [9999999999999]         | lines[][].due[] must be a valid LocalDate
        """)
    void aValueThatDoesNotFitItsTypeIsRefused(String text, String by, String reason) throws IOException {
        var before = describe();
        replace(text, by);

        assertThat(importInto(journal).err()).contains("nothing was imported", reason);
        assertThat(importInto(Files.createDirectory(directory.resolve("empty"))).err())
                .contains(reason);
        assertThat(describe()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        "credit": 1250           | "credit": 1300     | 1300 0.5 OPEN
        0.5f                     | 2                  | 1250 2.0 OPEN
        "discount": 3            | "discount": null   | discount=null
        "teapot"                 | null               | article=null
        [77]                     | []                 | Optional.empty
        {"Card": {"digits": 16}} | {"Cash": {}}       | Cash[]
        """)
    void aValueThatFitsIsImportedWithoutAWarning(String text, String by, String result) throws IOException {
        replace(text, by);

        assertThat(importInto(journal).out()).contains("has the state of").doesNotContain("Warning");
        assertThat(describe()).contains(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        "OPEN"         | "PAYED"                  | status is "PAYED", which the actor can't read unless its enum has
        "credit": 1250 | "credit": null           | credit is null, which the actor can't read if the type is primitive
        "quantity": 2, | ``                       | lines[][] lacks the component quantity
        "quantity": 2  | "quantity": 2, "size": 1 | lines[][] has no component size
        """)
    void aValueThatOnlyTheClassCanJudgeGetsAWarning(String text, String by, String warning) throws IOException {
        replace(text, by);

        assertThat(importInto(journal).out()).contains("Warning: " + warning, "has the state of");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        0.5f          | 0.1                    | rate is not a valid float (written as in 0.1f), so the actor can't start
        "quantity": 2 | "quantity": 5000000000 | can't start unless the type has been widened, for example to long
        "quantity": 2 | "quantity": 2.5        | can't start unless the type has been widened, for example to double
        "digits": 16  | "digits": 200          | lines[][].payment.Card.digits is not a valid byte
        "quantity": 2 | "quantity": null       | quantity is null, so the actor can't start unless the type is no longer
        "quantity": 2 | "quantitiy": 5         | has no component quantitiy (did you mean quantity?)
        {"Card":      | {"Cheque":             | lines[][].payment has no subtype Cheque
        """)
    void aValueThatNeedsANewerClassGetsAWarningAtEveryImport(String text, String by, String warning)
            throws IOException {
        replace(text, by);

        assertThat(importInto(journal).out()).contains("Warning: ", warning, "has the state of");
        assertThat(importInto(journal).out()).contains(warning);
        assertThat(importInto(Files.createDirectory(directory.resolve("empty"))).out())
                .contains(warning, "has the state of");
    }

    @Test
    void aValueThatNeedsANewerClassDoesNotHideALaterError() throws IOException {
        replace("\"quantity\": 2", "\"quantity\": 5000000000");
        replace("[77]", "[77, 78]");

        assertThat(importInto(journal).err()).contains("lines[][].due must be an optional");
    }

    @Test
    void aValueMayBeNestedAsDeeplyAsTheActorCanRead() throws IOException {
        replace("{\"next\": null}", "{\"next\": ".repeat(32) + "null" + "}".repeat(32));
        assertThat(importInto(journal).err()).isEmpty();
        assertThat(describe()).startsWith("1250");

        replace("{\"next\": null}", "{\"next\": {\"next\": null}}");
        assertThat(importInto(journal).err()).contains("must not be nested more than 32 levels deep");
    }

    @Test
    void fieldsMayBeReordered() throws IOException {
        replace("\"credit\": 1250,", "");
        replace("\"total\": [", "\"credit\": 7, \"total\": [");

        assertThat(importInto(journal).err()).isEmpty();
        assertThat(describe()).startsWith("7 0.5 OPEN 12.50");
    }

    @Test
    void aFileThatCannotBeReadIsNamed() {
        assertThat(Run.of(directory, "import", journal.toString(), journal.toString())
                        .err())
                .contains("nothing was imported: DIR/journal can't be read");
    }

    @Test
    @Slow
    @EnabledOnOs(OS.LINUX)
    void anExportThatRunsOutOfSpaceNamesTheFileAndRemovesIt() throws IOException, InterruptedException {
        var target = directory.resolve("partial.txt");
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var classPath = System.getProperty("jdk.module.path", "") + ":" + System.getProperty("java.class.path");
        var command = new ArrayList<>(List.of("sh", "-c", "ulimit -f 8; exec \"$@\"", "sh"));
        command.addAll(List.of(java, "-XX:-UsePerfData", "-XX:TieredStopAtLevel=1", "-cp", classPath));
        command.addAll(List.of(Main.class.getName(), "export", journal.toString(), "/invoice", target.toString()));

        var process = new ProcessBuilder(command).redirectErrorStream(true).start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("/invoice was not exported: " + target + " can't be written");
        assertThat(process.waitFor()).isEqualTo(ExitStatus.FAILED);
        assertThat(target).doesNotExist();
    }
}
