package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Release;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs sagas in a cluster in which only some nodes have a new step. */
@Slow
class SagaRolloutTest {
    private static final int NODES = 3;
    private static final int JOBS = 12;
    private static final Duration SETTLING = Duration.ofSeconds(20);
    private static final List<String> PLACES = List.of("First", "Middle", "Last");
    private static final String SAGA = """
        @Saga @Keyed("JOB") abstract class JOB {
            record Begin() {}
            record Go() {}
            record Done() {}
            String done = "";
            JOB(String id) {}
            abstract dev.casty.saga.SagaStatus status();
            @Start void begin(Begin begin) {}
            /*First*/
            @Step(undo = "back") void one() { done += "1"; }
            /*Middle*/
            @Await(timeout = "10s") void go(Go go) {}
            @Step(undo = "back") void two() { done += "2"; }
            /*Last*/
            void back() { done += "<"; }
            @On String done(Done query) { return done + " " + status().phase(); }
        }
        """;
    private static final String COMMANDS = """
        case "startJOB" -> JOBRef.of(system, words[1]).ask(new JOB.Begin());
        case "goJOB" -> JOBRef.of(system, words[1]).ask(new JOB.Go());
        case "cancelJOB" -> JOBRef.of(system, words[1]).ask(new dev.casty.saga.Cancel("test"));
        case "skipJOB" -> JOBRef.of(system, words[1]).ask(dev.casty.saga.Resolve.skip("go"));
        case "doneJOB" -> JOBRef.of(system, words[1]).ask(new JOB.Done());
        """;

    private static Application before;
    private static Application after;

    @BeforeAll
    static void compileReleases(@TempDir Path folder) throws IOException {
        before = compile(folder, "");
        after = compile(folder, "@Step(undo = \"back\") void added() { done += \"+\"; }");
    }

    /** Compiles one saga for each place of the step. */
    private static Application compile(Path folder, String step) throws IOException {
        var sagas = new StringBuilder();
        var commands = new StringBuilder();
        for (var place : PLACES) {
            sagas.append(SAGA.replace("JOB", place).replace("/*" + place + "*/", step));
            commands.append(COMMANDS.replace("JOB", place));
        }
        return Application.compile(folder, sagas.toString(), commands.toString());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everySagaOfARolloutRunsTheNewStep(boolean isShared) {
        withCanary(isShared, cluster -> {
            assertThat(cluster.all("doneFirst")).containsOnly("+12 COMPLETED", " RUNNING");
            assertThat(cluster.all("doneMiddle")).containsOnly("1+2 COMPLETED", "1 RUNNING");
            assertThat(cluster.all("doneLast")).containsOnly("12+ COMPLETED", "12 RUNNING");

            cluster.deploy(after, 1, 2);

            cluster.assertAllHaveRunTheNewStep();
        });
    }

    @Test
    void aLongWaitIsReportedAndEndsWithARollback() {
        withCanary(true, cluster -> {
            assertThat(cluster.health()).doesNotContain("sagas");
            cluster.sim.advance(Duration.ofMinutes(1));
            assertThat(cluster.health())
                    .contains("sagas that wait for a release")
                    .doesNotContain("operator", "stuck");

            cluster.deploy(before, 0);

            assertThat(cluster.all("doneFirst")).containsOnly("+12 COMPLETED", "12 COMPLETED");
            assertThat(cluster.all("doneMiddle")).containsOnly("1+2 COMPLETED", "12 COMPLETED");
            assertThat(cluster.all("doneLast")).containsOnly("12+ COMPLETED", "12 COMPLETED");
            cluster.sim.advance(Duration.ofMinutes(1)); // a node keeps listing the sagas that have left it
            assertThat(cluster.health()).doesNotContain("sagas");
        });
    }

    @Test
    void aWaitingSagaCanBeCanceledBeforeItsEndButNotPushedPastTheStep() {
        withCanary(true, cluster -> {
            int job = cluster.all("doneMiddle").indexOf("1 RUNNING");
            int atEnd = cluster.all("doneLast").indexOf("12 RUNNING");

            assertThatThrownBy(() -> cluster.run("skipMiddle", job)).hasMessageContaining("waits for a release");
            assertThatThrownBy(() -> cluster.run("cancelLast", atEnd)).hasMessageContaining("can't be canceled");
            cluster.run("cancelMiddle", job);
            cluster.deploy(after, 1, 2);

            assertThat(cluster.run("doneMiddle", job)).isEqualTo("1< UNDONE");
        });
    }

    @Test
    void theTimeoutOfTheNextStepStartsAfterTheWait() {
        withCanary(true, cluster -> {
            cluster.firstJob = JOBS;
            cluster.all("startMiddle");
            cluster.sim.advance(SETTLING);
            assertThat(cluster.all("doneMiddle")).containsOnly("1+<< UNDONE", "1 RUNNING");

            cluster.deploy(after, 1, 2);
            cluster.sim.advance(SETTLING);

            assertThat(cluster.all("doneMiddle")).containsOnly("1+<< UNDONE");
        });
    }

    @Test
    void neitherARestartOfTheOldReleaseNorAPauseOfTheNewOneEndsTheWait() {
        withCanary(true, cluster -> {
            cluster.sim.kill(1);
            cluster.deploy(before, 1);
            cluster.sim.pause(0, true);
            cluster.sim.advance(SETTLING.multipliedBy(2));
            cluster.sim.pause(0, false);
            cluster.sim.advance(SETTLING);

            cluster.deploy(after, 1, 2);

            cluster.assertAllHaveRunTheNewStep();
        });
    }

    /** Gives node 0 the new release, and then sends each saga its start and its awaited message. */
    private static void withCanary(boolean isShared, Consumer<Deployment> test) {
        Consumer<ClusterSimulation> scenario = sim -> {
            var cluster = new Deployment(sim);
            cluster.deploy(after, 0);
            for (var place : PLACES) {
                cluster.all("start" + place);
                cluster.all("go" + place);
            }
            sim.advance(SETTLING);
            test.accept(cluster);
        };
        before.as(() -> {
            if (isShared) {
                ClusterSimulation.runWithSharedJournal(1, NODES, scenario);
            } else {
                ClusterSimulation.run(1, NODES, scenario);
            }
            return true;
        });
    }

    private static final class Deployment {
        final ClusterSimulation sim;
        int firstJob;

        private final Application[] releases = {before, before, before};

        Deployment(ClusterSimulation sim) {
            this.sim = sim;
        }

        void deploy(Application release, int... nodes) {
            for (int node : nodes) {
                releases[node] = release;
                sim.deploy(node, release.as(Release::current));
                sim.advance(SETTLING);
            }
        }

        String run(String command, int job) {
            return releases[0].run(sim.node(0), command + " " + job);
        }

        List<String> all(String command) {
            return IntStream.range(firstJob, firstJob + JOBS)
                    .mapToObj(job -> run(command, job))
                    .toList();
        }

        String health() {
            return sim.node(1).health().toString();
        }

        void assertAllHaveRunTheNewStep() {
            assertThat(all("doneFirst")).containsOnly("+12 COMPLETED");
            assertThat(all("doneMiddle")).containsOnly("1+2 COMPLETED");
            assertThat(all("doneLast")).containsOnly("12+ COMPLETED");
        }
    }
}
