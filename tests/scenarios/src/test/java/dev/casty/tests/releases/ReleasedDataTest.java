package dev.casty.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.fixtures.TestSchema;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Compiles and runs a program with a recent release, and then runs the same classes with this one on what it has stored. */
class ReleasedDataTest {
    static final List<String> RELEASES = List.of("264ef35a", "8f712c37");

    @TempDir
    Path folder;

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aFileJournalOpensWhole(String release) throws Exception {
        check(release, folder.resolve("journal").toString());
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void postgresTablesOpenWhole(String release) throws Exception {
        var schema = TestSchema.create();
        check(release, schema.url() + "&currentSchema=" + schema.name());
    }

    private void check(String release, String journal) throws Exception {
        var program = ReleasedProgram.compile(release, folder, "Ledger");

        assertThat(program.outputOf(program.startReleased(journal, "write")))
                .contains("result: 1 {rent=700} confirmed 0, reminder true");
        assertThat(program.outputOf(program.startCurrent(journal)))
                .contains("result: 1 {rent=700} confirmed 1, reminder true");
    }
}
