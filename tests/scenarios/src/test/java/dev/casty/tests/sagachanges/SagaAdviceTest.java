package dev.casty.tests.sagachanges;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.StepInterceptor;
import dev.casty.testkit.Release;
import dev.casty.testkit.Simulation;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each change passes the schema check, and every saga that is running through it moves all of its money or none. */
@Slow
class SagaAdviceTest {
    private static final Set<String> COMPLETED =
            Set.of("COMPLETED {payee=100, payer=-100}", "COMPLETED {bank=5, payee=100, payer=-105}");
    private static final String UNDONE = "UNDONE {}";
    private static final int UNLIMITED = 1_000;

    private static final List<Application> RELEASES = new ArrayList<>();

    private enum Fate {
        COMPLETED,
        REFUSED,
        CANCELED,
        ABORTED
    }

    /** Compiling and running all changes takes a minute, so that happens only before a release. */
    private static Stream<Change> compiled() {
        return Depth.isBeforeRelease()
                ? Stream.of(Change.values())
                : Stream.of(Change.MOVE_A_STEP_UP_AND_ROLL_BACK, Change.RETIRE_A_PAIR, Change.HIDE_A_REPLACEMENT);
    }

    static Stream<Change> advised() {
        return compiled().filter(each -> each != Change.HIDE_A_REPLACEMENT);
    }

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        var schema = Files.createTempFile(folder, "casty", ".schema");
        for (int each = 0; each < Change.MAX_RELEASES; each++) {
            int release = each;
            var accepted = Change.DECIDE_AT_THE_START.className() + "Saga runs collect: step (when=isLarge";
            Files.writeString(
                    schema,
                    Files.readAllLines(schema).stream()
                            .filter(line -> !line.contains(accepted))
                            .collect(Collectors.joining("\n")));
            RELEASES.add(Application.compile(
                    folder,
                    compiled()
                            .map(change -> SagaSource.of(change, release))
                            .collect(Collectors.joining("", SagaSource.BOOKS, "")),
                    compiled()
                                    .map(change -> SagaSource.commands(change, release))
                                    .collect(Collectors.joining())
                            + "case \"balances\" -> BooksRef.of(system, words[1]).ask(new GetBalances());",
                    "-Acasty.schema=" + schema,
                    "-Acasty.schema.update=true"));
        }
    }

    @ParameterizedTest
    @MethodSource("advised")
    void followingTheAdviceNeitherCreatesNorLosesMoney(Change change) {
        var outcomes = run(change);

        assertThat(outcomes).allSatisfy((saga, outcome) -> {
            if (saga.startsWith(Fate.REFUSED.name())) {
                assertThat(outcome).as(saga).isEqualTo(UNDONE);
            } else if (saga.startsWith(Fate.COMPLETED.name()) || !outcome.equals(UNDONE)) {
                assertThat(outcome).as(saga).isIn(COMPLETED);
            }
        });
    }

    @Test
    void aReplacementThatIsNotDeclaredCreatesMoney() {
        assertThat(run(Change.HIDE_A_REPLACEMENT)).containsValue("COMPLETED {payee=100, transit=-100}");
    }

    /** Returns the phase and the balances with which each saga ends. */
    private static Map<String, String> run(Change change) {
        var outcomes = new TreeMap<String, String>();
        Simulation.run(1, new MemoryJournal(), sim -> {
            var rollout = new Rollout(sim, change, RELEASES);
            for (int release :
                    change.deployments().subList(0, change.deployments().size() - 1)) {
                rollout.startAtEveryPosition(release);
            }
            outcomes.putAll(rollout.finish(change.deployments().getLast()));
        });
        return outcomes;
    }

    /** A saga that makes {@code pace} moves under each later release, and its remaining ones under the last. */
    private record Job(String key, Fate fate, int pace) {}

    private static final class Rollout {
        private final Simulation sim;
        private final Change change;
        private final Gate gate = new Gate();
        private final List<Job> jobs = new ArrayList<>();
        private final List<Application> releases;
        private Application release;

        Rollout(Simulation sim, Change change, List<Application> releases) {
            this.sim = sim.provide(StepInterceptor.class, gate);
            this.change = change;
            this.releases = releases;
            release = releases.getFirst();
        }

        void startAtEveryPosition(int index) {
            jobs.forEach(each -> gate.allow(name(each), each.pace()));
            deploy(index);
            // A step and its undo method make two moves each.
            int positions = 4 * change.steps(index).split(" ", -1).length;
            var paces = change.deployments().size() > 2 ? List.of(0, 2) : List.of(0);
            for (var fate : Fate.values()) {
                for (int moves = 0; moves < (fate == Fate.REFUSED ? positions : positions / 2); moves++) {
                    for (int pace : paces) {
                        start(new Job(fate + "_after" + moves + "_no" + jobs.size(), fate, pace), moves);
                    }
                }
            }
            settle();
            assertThat(jobs.stream().map(each -> command("phase", each))).contains("RUNNING", "UNDOING");
        }

        Map<String, String> finish(int index) {
            deploy(index);
            start(new Job("COMPLETED_new", Fate.COMPLETED, 0), 0);
            for (var job : jobs) {
                if (job.fate() == Fate.CANCELED || job.fate() == Fate.ABORTED) {
                    command(job.fate() == Fate.CANCELED ? "cancel" : "abort", job);
                }
            }
            sim.runUntilIdle();
            jobs.forEach(each -> gate.allow(name(each), UNLIMITED));
            sim.advance(Duration.ofHours(3));
            settle();
            return jobs.stream()
                    .collect(Collectors.toMap(
                            Job::key,
                            each -> command("phase", each) + " "
                                    + release.run(sim.system(), "balances " + name(each))));
        }

        private void deploy(int index) {
            release = releases.get(index);
            sim.deploy(release.as(Release::current));
        }

        private void start(Job job, int moves) {
            jobs.add(job);
            gate.allow(name(job), moves);
            command("start", job);
        }

        private void settle() {
            sim.advance(Duration.ofSeconds(10));
            jobs.stream()
                    .filter(each -> command("step", each).equals("approval") && gate.lets(name(each), "approval"))
                    .forEach(each -> command("approve", each));
            sim.advance(Duration.ofSeconds(10));
        }

        private String name(Job job) {
            return change.prefix() + "-" + job.key();
        }

        private String command(String verb, Job job) {
            return release.run(sim.system(), change.className() + "." + verb + " " + job.key());
        }
    }
}
