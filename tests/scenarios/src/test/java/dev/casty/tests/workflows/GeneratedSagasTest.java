package dev.casty.tests.workflows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.Defaults;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
    void extractingAPayoutIntoARecordChangesNothingInVersion3(@TempDir Path scratch) {
        var payout = Set.of(StepShape.Trait.STATIC_SERVICE, StepShape.Trait.DECLARED_POINT);

        assertThat(extractPayout(payout, Defaults.V3, scratch)).isEmpty();
    }

    @Test
    void version3RejectsAnUndeclaredPayoutInBothShapes(@TempDir Path scratch) {
        assertThat(extractPayout(Set.of(StepShape.Trait.STATIC_SERVICE), Defaults.V3, scratch))
                .extracting(Finding::kind)
                .containsExactly(Violation.Kind.COMPILE_ERROR, Violation.Kind.COMPILE_ERROR);
    }

    @ParameterizedTest
    @EnumSource(names = {"V1", "V2"})
    void olderVersionsStillRefundAPayoutThatIsExtractedIntoARecord(Defaults defaults, @TempDir Path scratch) {
        assertThat(extractPayout(Set.of(StepShape.Trait.STATIC_SERVICE), defaults, scratch))
                .isNotEmpty()
                .allMatch(each -> each.saga().isExtracted() && each.kind() != Violation.Kind.COMPILE_ERROR);
    }

    private static List<Finding> extractPayout(Set<StepShape.Trait> payout, Defaults defaults, Path scratch) {
        var steps = List.of(
                new StepShape(0, StepShape.Work.CALL, Set.of(StepShape.Trait.UNDOABLE)),
                new StepShape(1, StepShape.Work.EXTERNAL, payout),
                new StepShape(2, StepShape.Work.AWAIT, Set.of(StepShape.Trait.TIMEOUT)));
        var saga = new SagaShape(
                1, steps, new SagaShape.Change(SagaShape.Change.Kind.RENAME, 0, 0), false, false, false, false);
        var tally = new Tally();

        try (var build = Build.compile(List.of(saga, saga.extracted()), defaults, scratch, tally)) {
            if (build.sagas().size() == 2) {
                Checker.compareShapes(
                        saga, ScriptGenerator.generate(saga).getFirst().withoutRaces(), build, tally);
            }
        }
        return tally.findings;
    }
}
