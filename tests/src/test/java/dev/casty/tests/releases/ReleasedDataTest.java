package dev.casty.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.readmodels.TestSchema;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs a program with the latest release, and then runs the same classes with this one on what it has stored. */
@EnabledIfSystemProperty(named = ReleasedDataTest.JARS, matches = ".+")
class ReleasedDataTest {
    static final String JARS = "casty.released.latest";
    private static final String CURRENT = System.getProperty("java.class.path");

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
        var source = Files.copy(Path.of("src/test/resources/released/Ledger.java.txt"), folder.resolve("Ledger.java"));
        var classes = folder.resolve("classes").toString();
        var libraries = Stream.of(CURRENT.split(File.pathSeparator))
                .filter(each -> each.endsWith(".jar") && !each.contains("/casty-"))
                .toList();
        var released = Path.of(System.getProperty(JARS), "*")
                + File.pathSeparator
                + String.join(File.pathSeparator, libraries);
        run("javac", "-proc:full", "-cp", released, "-d", classes, source.toString());

        assertThat(run("java", "-Dwrites=true", "-cp", classes + File.pathSeparator + released, "Ledger", journal))
                .contains("result: 1 {rent=700} confirmed 0, reminder true");

        var current = Stream.of(CURRENT.split(File.pathSeparator))
                .filter(each -> !each.endsWith("test-classes"))
                .toList();
        assertThat(run(
                        "java",
                        "-cp",
                        classes + File.pathSeparator + String.join(File.pathSeparator, current),
                        "Ledger",
                        journal))
                .contains("result: 1 {rent=700} confirmed 1, reminder true");
    }

    private String run(String tool, String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", tool).toString()));
        command.addAll(List.of(arguments));
        var log = folder.resolve("output.txt");
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0)
                    .as(Files.readString(log))
                    .isTrue();
            return Files.readString(log);
        } finally {
            process.destroyForcibly();
        }
    }
}
