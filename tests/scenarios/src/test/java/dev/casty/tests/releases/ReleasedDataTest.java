package dev.casty.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.fixtures.TestSchema;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs a program with the latest release, and then runs the same classes with this one on what it has stored. */
class ReleasedDataTest {
    @TempDir
    Path folder;

    @Test
    void aFileJournalOpensWhole() throws Exception {
        check(folder.resolve("journal").toString());
    }

    @Test
    void postgresTablesOpenWhole() throws Exception {
        var schema = TestSchema.create();
        check(schema.url() + "&currentSchema=" + schema.name());
    }

    private void check(String journal) throws Exception {
        var program = ReleasedProgram.compile("264ef35a", folder, "Ledger");

        assertThat(program.outputOf(program.startReleased(journal, "write")))
                .contains("result: 1 {rent=700} confirmed 0, reminder true");
        assertThat(program.outputOf(program.startCurrent(journal)))
                .contains("result: 1 {rent=700} confirmed 1, reminder true");
    }
}
