package dev.casty.tests.workflows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks generated sagas, with 100 runs of each class. */
@Slow
class GeneratedSagasTest {
    @Test
    void aSagaEndsWithAllOfItsEffectsOrNoneUnlessItNeedsAnOperator(@TempDir Path scratch) {
        int classes = Depth.of(2, 3, 120);
        var tally = new Tally();

        Checker.check(Seeds.first(), classes, scratch, tally);

        if (!tally.findings.isEmpty()) {
            var finding = tally.findings.getFirst();
            fail("Replay with -Dcasty.seed=" + finding.saga().seed() + " -Dcasty.depth=1: " + finding.report() + tally);
        }
        System.out.print(tally);
        Seeds.checkSample(classes, () -> {
            assertThat(tally.completed).as("completed runs").isPositive();
            assertThat(tally.undone).as("undone runs").isPositive();
            assertThat(tally.waited).as("runs that needed an operator").isPositive();
        });
    }

    @Test
    void extractingAPayoutIntoARecordChangesNothing(@TempDir Path scratch) {
        var payout = Set.of(StepShape.Trait.STATIC_SERVICE, StepShape.Trait.DECLARED_POINT);

        assertThat(extractPayout(payout, scratch)).isEmpty();
    }

    @Test
    void anUndeclaredPayoutIsRejectedInBothShapes(@TempDir Path scratch) {
        assertThat(extractPayout(Set.of(StepShape.Trait.STATIC_SERVICE), scratch))
                .extracting(Finding::kind)
                .containsExactly(Violation.Kind.COMPILE_ERROR, Violation.Kind.COMPILE_ERROR);
    }

    @Test
    void aStepThatIsAddedAheadOfASagaTakesEffectOnEveryNode(@TempDir Path scratch) {
        var steps = IntStream.range(0, 3)
                .mapToObj(each -> new StepShape(each, StepShape.Work.CALL, Set.of(StepShape.Trait.UNDOABLE)))
                .toList();
        var saga = new SagaShape(
                1, steps, new SagaShape.Change(SagaShape.Change.Kind.ADD, 1, 0), false, false, false, false);
        var runs = new ArrayList<Run>();
        var events = new ArrayList<Script.Event>();
        for (int i = 1; i <= 20; i++) {
            var delay = new Trouble("step0", Trouble.Kind.FAILS, i * 500L);
            runs.add(new Run("run" + i, "key" + i, List.of(), List.of(delay), Run.Decision.RETRY));
            events.add(new Script.Event(0, new Script.Start("run" + i)));
        }
        events.add(new Script.Event(1_000, new Script.Deploy(true)));
        var script = new Script(1, Script.Topology.SHARED_JOURNAL, 2, List.of(new Script.Wave(runs, events, false)));
        var tally = new Tally();

        try (var build = Build.compile(List.of(saga), scratch, tally)) {
            Runner.run(saga, script, build, tally);
        }

        assertThat(tally.findings).extracting(Finding::kind).isEmpty();
        assertThat(tally.completed).isEqualTo(runs.size());
    }

    private static List<Finding> extractPayout(Set<StepShape.Trait> payout, Path scratch) {
        var steps = List.of(
                new StepShape(0, StepShape.Work.CALL, Set.of(StepShape.Trait.UNDOABLE)),
                new StepShape(1, StepShape.Work.EXTERNAL, payout),
                new StepShape(2, StepShape.Work.AWAIT, Set.of(StepShape.Trait.TIMEOUT)));
        var saga = new SagaShape(
                1, steps, new SagaShape.Change(SagaShape.Change.Kind.RENAME, 0, 0), false, false, false, false);
        var tally = new Tally();

        try (var build = Build.compile(List.of(saga, saga.extracted()), scratch, tally)) {
            if (build.sagas().size() == 2) {
                Checker.compareShapes(
                        saga, ScriptGenerator.generate(saga).getFirst().withoutRaces(), build, tally);
            }
        }
        return tally.findings;
    }
}
