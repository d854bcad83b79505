package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Release;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys changed sagas while others run, and checks which changes the schema gate rejects. */
@Slow
class SagaChangesTest {
    private static final String FIRST = "@Step(undo = \"back\") void first() { done += \"1\"; }";
    private static final String WAIT = "@Await void go(Go go) {}";
    private static final String LAST = "@Step(pointOfNoReturn = true) void last() { done += \"2\"; }";
    private static final String COMMANDS = """
        case "start" -> JobRef.of(system, words[1]).ask(new Job.Begin());
        case "go" -> JobRef.of(system, words[1]).ask(new Job.Go());
        case "cancel" -> JobRef.of(system, words[1]).ask(new dev.casty.saga.Cancel("test"));
        case "done" -> JobRef.of(system, words[1]).ask(new Job.Done());
        """;

    @TempDir
    Path folder;

    private static String saga(String... steps) {
        return """
            @Saga @Keyed("job") abstract class Job {
                record Begin() {}
                record Go() {}
                record Done() {}
                String done = "";
                Job(String id) {}
                @Start void begin(Begin begin) {}
                %s
                void back() { done += "<"; }
                @On String done(Done query) { return done; }
            }
            """.formatted(String.join("\n", steps));
    }

    private Compiled compile(String... steps) throws IOException {
        return Compiled.withCasty(
                Files.createTempDirectory(folder, "release"),
                Map.of("Job.java", "import dev.casty.annotation.*;" + saga(steps)),
                "-Acasty.schema=" + folder.resolve("casty.schema"),
                "-Acasty.schema.update=true",
                "-Acasty.print=diagram");
    }

    @Test
    void aForgottenStepOrUndoIsAnError() throws IOException {
        Files.createFile(folder.resolve("casty.schema"));
        var refund = "void refund(JobContext ctx) {}";

        assertThat(compile(FIRST, refund).output())
                .contains("CASTY-0772", "refund has the form of a step")
                .containsOnlyOnce("error:");
        assertThat(compile(FIRST, "private " + refund).output()).doesNotContain("error:");
        assertThat(compile(FIRST.replace("back", "refund"), refund).output()).doesNotContain("error:");
    }

    @Test
    void theSchemaGateRejectsEveryChangeThatWouldStrandASaga() throws IOException {
        Files.createFile(folder.resolve("casty.schema"));
        assertThat(compile(FIRST, WAIT, LAST).output())
                .contains("flowchart TD", "s_first --> s_go", "s_go -.->|refused| u_first");

        assertThat(compile(FIRST, WAIT).output())
                .contains("CASTY-0774", "last was removed")
                .containsOnlyOnce("error:");
        assertThat(compile(FIRST, WAIT, LAST.replace("last", "finish")).output())
                .contains("last was removed");
        assertThat(compile(FIRST, LAST, WAIT).output()).contains("last was moved before go");
        assertThat(compile(FIRST, WAIT, "@Sleep java.time.Duration last() { return null; }")
                        .output())
                .contains("is now a @Sleep");

        assertThat(compile(
                                "@Retired(replacedBy = Retired.NOTHING) " + FIRST,
                                "@Step(undo = \"back\") void added() {}",
                                WAIT,
                                "@StableName(\"last\") " + LAST.replace("last", "finish"))
                        .succeeded())
                .isTrue();
    }

    @Test
    void anUnserializableFieldIsAnErrorWithoutFollowUps() throws IOException {
        Files.createFile(folder.resolve("casty.schema"));
        assertThat(compile("Thread worker;", "@Step void first(JobContext ctx) {}")
                        .output())
                .contains("CASTY-0201", "worker")
                .containsOnlyOnce("error:");
        assertThat(compile("@Step(undo = \"missing\") void first(JobContext ctx) {}")
                        .output())
                .contains("CASTY-0773")
                .containsOnlyOnce("error:");
    }

    @Test
    void runningSagasGetNewStepsKeepRetiredOnesAndWaitThroughARollback() throws IOException {
        var before = Application.compile(folder, saga(FIRST, WAIT, LAST), COMMANDS);
        var after = Application.compile(
                folder,
                saga(
                        "@Retired " + FIRST,
                        WAIT,
                        "@Sleep Duration added() { done += \"+\"; return Duration.ofHours(1); }",
                        LAST),
                COMMANDS);
        Simulation.run(1, new MemoryJournal(), sim -> {
            Consumer<Application> deploy = release -> {
                sim.deploy(release.as(Release::current));
                sim.advance(Duration.ofMinutes(1));
            };
            deploy.accept(before);
            List.of("start a", "start b").forEach(each -> before.run(sim.system(), each));
            deploy.accept(after);
            List.of("go a", "cancel b", "start c", "go c").forEach(each -> after.run(sim.system(), each));

            deploy.accept(before);
            sim.advance(Duration.ofHours(2));
            assertThat(sim.system().health().toString()).contains("stuck");
            deploy.accept(after);
            sim.advance(Duration.ofHours(1));

            assertThat(Stream.of("a", "b", "c").map(each -> after.run(sim.system(), "done " + each)))
                    .containsExactly("1+2", "1<", "+2");
        });
    }
}
