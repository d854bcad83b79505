package dev.casty.tests.classes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks generated actor classes. */
@Slow
class GeneratedClassesTest {
    @Test
    void anActorGetsADiagnosticOrEqualsThePlainObjectAfterEveryRestart(@TempDir Path scratch) throws IOException {
        int count = Depth.of(30, 30, 2_000);

        var tally = check(count, Population.CONSTRUCTS, scratch);

        Seeds.checkSample(count, () -> {
            assertThat(tally.equal).as("actors that were run").isGreaterThan(count / 4);
            assertThat(tally.recoveredSnapshots).as("recovered snapshots").isPositive();
            assertThat(tally.recoveredChanges).as("recovered changes").isPositive();
        });
    }

    @Test
    void aChangeThroughAnyHolderOfACollectionSurvivesEveryRestart(@TempDir Path scratch) throws IOException {
        int count = Depth.of(24, 24, 2_000);

        var tally = check(count, Population.HOLDERS, scratch);

        assertThat(tally.equal).isEqualTo(count);
    }

    @Test
    void eachKindOfHolderKeepsItsChanges(@TempDir Path scratch) throws IOException {
        var blueprints = List.of(
                new Blueprint(8, List.of(Feature.HELD_BY_LAMBDA)),
                new Blueprint(9, List.of(Feature.HELD_BY_MESSAGE)),
                new Blueprint(14, List.of(Feature.HELD_BY_STATIC_FIELD)),
                new Blueprint(27, List.of(Feature.HELD_BY_RECORD)));
        var tally = new Tally();

        new Checker(scratch).check(blueprints, tally);

        assertThat(tally.violations).isEmpty();
        assertThat(tally.equal).isEqualTo(blueprints.size());
    }

    @Test
    void aPrecompiledSuperclassThatSharesACollectionKeepsItsChanges(@TempDir Path scratch) throws IOException {
        var features = List.of(Feature.ABSTRACT_BASE, Feature.FUNCTION);
        var tally = new Tally();

        new Checker(scratch).check(List.of(new Blueprint(5_113, features)), tally);

        assertThat(tally.violations).isEmpty();
        assertThat(tally.equal).isEqualTo(1);
    }

    @Test
    void aPrecompiledSuperclassThatHoldsAnElementKeepsItsChangesDespiteAWarning(@TempDir Path scratch)
            throws IOException {
        var features = List.of(Feature.ABSTRACT_BASE, Feature.OLD_REFERENCE, Feature.LOCAL_ALIAS);
        var tally = new Tally();

        new Checker(scratch).check(List.of(new Blueprint(2_706, features)), tally);

        assertThat(tally.violations).isEmpty();
        assertThat(tally.equal).isEqualTo(1);
    }

    /** Fails with the smallest form of the first violation. */
    private static Tally check(int count, Population population, Path scratch) throws IOException {
        var checker = new Checker(scratch);
        var tally = new Tally();

        checker.check(population.blueprints(Seeds.first(), count), tally);

        if (!tally.violations.isEmpty()) {
            tally.violations.forEach(each -> System.out.println(each.summary()));
            var violation = checker.shrink(tally.violations.getFirst());
            fail("Replay with -Dcasty.seed=" + violation.program().blueprint().seed() + " -Dcasty.depth=1: "
                    + violation.report() + tally);
        }
        System.out.print(tally);
        return tally;
    }
}
