package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schema file records the code of a view. */
@Slow
class ChangedViewTest {
    private static final String BILL = SchemaModule.actor("Bill", "@Keyed(\"bill\")", """
        static final int FEE = 30;
        static final int LIMIT = 500;
        record Line(long cents) { long gross() { return cents * 12 / 10; } }
        record Row(long owed) {}
        List<Line> lines = new ArrayList<>();
        Bill(int number) {}
        @On long owed(String currency) { return owed() - 0; }
        long owed() { return lines.stream().mapToLong(Line::gross).sum() + FEE; }
        @View Row row() { return new Row(owed()); }
        """);

    private SchemaModule module;

    @BeforeEach
    void release(@TempDir Path folder) {
        module = new SchemaModule(folder).release(BILL);
    }

    private List<String> warnings(String source, String... options) {
        return module.remarks(source, options).stream()
                .filter(each -> each.startsWith("WARNING"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"Row(owed()), Row(-owed())", "+ FEE, - FEE", "FEE = 30, FEE = 40", "12 / 10, 11 / 10"})
    void aChangeOfTheCodeThatComputesTheRowIsAWarning(String before, String after) {
        assertThat(warnings(BILL.replace(before, after)))
                .singleElement()
                .asString()
                .contains("CASTY-0767", "@View(version = 2)");
    }

    @ParameterizedTest
    @CsvSource({
        "LIMIT = 500, LIMIT = 600",
        "- 0, - 1",
        "+ FEE, /* for postage */ +  FEE",
        "Row(long owed), Row(long due)"
    })
    void otherChangesAreNot(String before, String after) {
        assertThat(warnings(BILL.replace(before, after))).isEmpty();
    }

    @Test
    void renamedFieldsThatKeepTheirStableNamesAreNoChange() {
        var renamed = BILL.replace("lines", "items")
                .replace("List<Line>", "@StableName(\"lines\") List<Line>")
                .replace("cents", "net")
                .replace("Line(long", "Line(@StableName(\"cents\") long");

        assertThat(module.remarks(renamed)).isEmpty();
        assertThat(module.check(renamed)).isEmpty();
    }

    @Test
    void theWarningOutlastsAnUpdateUntilTheVersionIsRaised() {
        var changed = BILL.replace("FEE = 30", "FEE = 40");
        assertThat(warnings(changed, SchemaModule.UPDATE)).hasSize(1);
        assertThat(warnings(changed)).hasSize(1);

        var raised = changed.replace("@View", "@View(version = 2)");
        assertThat(module.remarks(raised)).singleElement().asString().contains("NOTE", "does not list all views");
        module.release(raised);
        assertThat(module.remarks(raised)).isEmpty();
        assertThat(module.remarks(BILL)).as("a rollback").isEmpty();
    }

    @Test
    void deletingTheLineAcceptsARefactoring() {
        var refactored = BILL.replace("Line::gross", "line -> line.gross()");
        module.deleteLines(":view");
        module.release(refactored);

        assertThat(module.remarks(refactored)).isEmpty();
        assertThat(warnings(BILL)).hasSize(1);
    }
}
