package dev.casty.tests.reminders;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Scope;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.reminders.Diary.Later;
import dev.casty.tests.reminders.Diary.Read;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a reminder that is due while its actor moves fires as soon as the actor answers asks again. All times are
 * virtual.
 */
@Slow
class PunctualRemindersTest {
    private static final int NODES = 3;
    private static final int DIARIES = 30;
    private static final Duration DUE = Duration.ofSeconds(30);
    /** The gap between the due times of consecutive diaries. */
    private static final Duration SPACING = Duration.ofMillis(20);

    private static final Duration SLACK = Duration.ofMillis(300);

    @BeforeEach
    void clearFiredReminders() {
        Diary.CAME.clear();
    }

    static Stream<Scope> replicated() {
        return Stream.of(
                ClusterScope.replicas(NODES), ClusterScope.replicas(NODES).consistency(Consistency.ONE));
    }

    @ParameterizedTest
    @MethodSource("replicated")
    void remindersFireWithinTheFailoverTimeOfADeadNode(Scope scope) {
        ClusterSimulation.run(1, NODES, simulation -> check(simulation, scope, each -> each.kill(2)));
    }

    @ParameterizedTest
    @MethodSource("replicated")
    void remindersFireWithinTheFailoverTimeOfAPausedNode(Scope scope) {
        ClusterSimulation.run(1, NODES, simulation -> check(simulation, scope, each -> each.pause(2, true)));
    }

    @ParameterizedTest
    @MethodSource("replicated")
    void remindersFireWhileANodeLeaves(Scope scope) {
        ClusterSimulation.run(1, NODES, simulation -> check(simulation, scope, each -> each.leave(2)));
    }

    @Test
    void remindersFireWithinTheFailoverTimeWithASharedJournal() {
        ClusterSimulation.runWithSharedJournal(
                1, NODES, simulation -> check(simulation, ClusterScope.cluster(), each -> each.kill(2)));
    }

    private static void check(ClusterSimulation simulation, Scope scope, Consumer<ClusterSimulation> fault) {
        var asked = diaries(simulation, "asked-", scope);
        var reminded = diaries(simulation, "reminded-", scope);
        asked.forEach(each -> each.ask(new Later("tea", Duration.ofDays(1), "tomorrow")));
        reminded.forEach(each -> each.ask(new Read()));
        var first = simulation.now().plus(DUE);
        for (int number = 0; number < DIARIES; number++) {
            var delay = first.plus(SPACING.multipliedBy(number)).minus(simulation.now());
            reminded.get(number).ask(new Later("tea", delay, "tea " + number));
        }
        simulation.advance(first.minus(simulation.now()));

        fault.accept(simulation);
        asked.stream().map(PunctualRemindersTest::askUntilAnswered).toList().forEach(simulation::await);
        var failover = simulation.now().minus(first);
        var deadline = Collections.max(List.of(failover, SPACING.multipliedBy(DIARIES)))
                .plus(SLACK);
        simulation.advance(deadline.minus(failover));

        assertThat(Diary.CAME.stream().distinct())
                .as("after a failover of %s", failover)
                .hasSize(DIARIES);
        for (int number = 0; number < DIARIES; number++) {
            assertThat(reminded.get(number).ask(new Read())).containsOnlyOnce("Ada: tea " + number);
        }
    }

    private static List<DiaryRef> diaries(ClusterSimulation simulation, String prefix, Scope scope) {
        var spec = DiaryRef.spec("Ada").scope(scope);
        return IntStream.range(0, DIARIES)
                .mapToObj(number -> simulation.node(0).actor(prefix + number, spec))
                .toList();
    }

    private static CompletableFuture<List<String>> askUntilAnswered(DiaryRef diary) {
        return diary.askAsync(new Read(), SLACK).exceptionallyCompose(failure -> askUntilAnswered(diary));
    }
}
