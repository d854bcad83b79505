package dev.casty.processor.errors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.processor.CastyProcessor;
import dev.casty.processor.errors.UserCode.CompilerMessage;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In the files under {@code warned/}, a line that must get a warning ends with its code and a part of its message. */
@Slow
class ActorWarningsTest {
    private static final Path FOLDER = Path.of("src/test/resources/warned");
    private static final String MARK = "// CASTY-";

    @TempDir
    Path folder;

    private static UserCode code() throws IOException {
        return new UserCode(List.of(
                Files.readString(FOLDER.resolve("SpringActor.java")),
                Files.readString(FOLDER.resolve("LostChanges.java")),
                Files.readString(FOLDER.resolve("Recovery.java")),
                Files.readString(FOLDER.resolve("Unerasable.java")),
                Files.readString(FOLDER.resolve("Views.java")),
                Files.readString(FOLDER.resolve("Orderings.java"))));
    }

    private static List<String> markedLines() throws IOException {
        return code().files().stream()
                .flatMap(String::lines)
                .filter(each -> each.contains(MARK))
                .toList();
    }

    private static String expectation(String line) {
        return line.substring(line.indexOf(MARK) + "// ".length());
    }

    @Test
    void theMarkedLinesGetWarningsAndTheCodeStillCompiles() throws IOException {
        var diagnostics = code().javac(folder);

        assertThat(diagnostics).noneMatch(CompilerMessage::isError);
        assertThat(diagnostics).extracting(CompilerMessage::line).containsExactlyInAnyOrderElementsOf(markedLines());
        assertThat(diagnostics)
                .allSatisfy(each -> assertThat(each.message())
                        .contains(expectation(each.line()).split(" ", 2)));
        assertThat(folder.resolve("classes/SpringActorRef.class")).exists();
    }

    @Test
    void eclipsesCompilerReportsTheSameCodes() throws IOException {
        assertThat(code().ecj(folder))
                .extracting(CompilerMessage::code)
                .filteredOn(each -> !each.isEmpty())
                .containsExactlyInAnyOrderElementsOf(markedLines().stream()
                        .map(each -> expectation(each).split(" ", 2)[0])
                        .toList());
    }

    @Test
    void modifyingTheCallersOwnCollectionIsANoteThatPassesWerror() throws IOException {
        var source = Files.writeString(folder.resolve("Team.java"), """
            import dev.casty.annotation.*;

            @Actor
            @Durable
            final class Team {
                record Join(String name) {}

                final java.util.List<String> members;

                Team(java.util.List<String> members) {
                    this.members = members;
                }

                @On
                void join(Join msg) {
                    members.add(msg.name());
                }
            }
            """);
        var javac = ToolProvider.getSystemJavaCompiler();
        var output = new StringWriter();
        try (var files = javac.getStandardFileManager(null, null, null)) {
            var options = List.of("-Werror", "-cp", System.getProperty("java.class.path"), "-d", folder.toString());
            var task = javac.getTask(output, files, null, options, null, files.getJavaFileObjects(source));
            task.setProcessors(List.of(new CastyProcessor()));

            assertThat(task.call()).as(output::toString).isTrue();
        }
        assertThat(output.toString()).contains("[CASTY-0212] Team.members is not persisted");
    }
}
