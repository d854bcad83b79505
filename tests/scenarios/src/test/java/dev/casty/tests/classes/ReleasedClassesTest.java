package dev.casty.tests.classes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.Defaults;
import dev.casty.tests.fixtures.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a generated actor which equals the plain object on a release still does, recompiled or not. Warnings don't
 * matter. Only the actors that are wrong today are run on the release, because the others can't have regressed.
 */
@Slow
class ReleasedClassesTest {
    private static final List<Release> RELEASES =
            List.of(new Release("8f712c37", Defaults.V3), new Release("264ef35a", Defaults.V2));

    /** These classes also run on each release, because a run that can't work there would excuse every failure. */
    private static final int CONTROLS = 10;

    @TempDir
    Path scratch;

    /** {@link GeneratedClassesTest} requires that all of these actors are right when they are recompiled. */
    @Test
    void anActorWithAHolderThatWasRightStaysRight() throws Exception {
        requireNoRegression(Population.HOLDERS, blueprints(Population.HOLDERS, 2_000), Map.of());
    }

    @Test
    void anActorWithOtherConstructsThatWasRightStaysRight() throws Exception {
        var blueprints = blueprints(Population.CONSTRUCTS, 500);

        requireNoRegression(Population.CONSTRUCTS, blueprints, failuresAfterRecompiling(blueprints));
    }

    private static List<Blueprint> blueprints(Population population, int beforeRelease) {
        int count = Depth.of(0, 0, beforeRelease);
        assumeTrue(count > 0, "runs before a release, or with a numeric depth");
        return population.blueprints(Seeds.first(), count);
    }

    private void requireNoRegression(Population population, List<Blueprint> all, Map<Blueprint, String> recompiled)
            throws Exception {
        var regressions = new ArrayList<String>();
        for (var release : RELEASES) {
            var classes = Files.createDirectory(scratch.resolve(release.commit()));
            var accepted = release.compile(population, all, classes);

            var failures = new HashMap<Blueprint, String>();
            Comparison.failures(accepted, classes).forEach((each, why) -> failures.put(each, "as it is: " + why));
            recompiled.forEach((each, why) -> failures.put(each, "if recompiled: " + why));
            var suspects = accepted.stream().filter(failures::containsKey).toList();
            var controls = accepted.stream().limit(CONTROLS);
            var right = release.rightOnes(
                    population,
                    Stream.concat(suspects.stream(), controls).distinct().toList(),
                    classes);
            var regressed = right.stream().filter(failures::containsKey).toList();
            Seeds.checkSample(
                    accepted.size(),
                    () -> assertThat(right)
                            .as("classes that are right on %s", release.commit())
                            .isNotEmpty());

            System.out.printf(
                    "%s compiles %d of %d classes. Of those, %d are wrong today, of which %d were right.%n",
                    release.commit(), accepted.size(), all.size(), suspects.size(), regressed.size());
            regressed.forEach(each -> regressions.add("-Dcasty.seed=%d -Dcasty.depth=1 was right on %s, but fails %s"
                    .formatted(each.seed(), release.commit(), failures.get(each))));
        }
        regressions.forEach(each -> System.out.println(each.lines().findFirst().orElseThrow()));
        assertThat(regressions)
                .withFailMessage(() -> regressions.size() + " runs have regressed. " + regressions.getFirst())
                .isEmpty();
    }

    private Map<Blueprint, String> failuresAfterRecompiling(List<Blueprint> blueprints) throws IOException {
        var failures = new HashMap<Blueprint, String>();
        for (var batch : Build.batches(blueprints)) {
            var classes = Files.createTempDirectory(scratch, "recompiled");
            var build = Build.of(batch, List.of(), classes);
            failures.putAll(Comparison.failures(
                    build.accepted.stream().map(Program::blueprint).toList(), classes));
            build.crashes.forEach(each -> failures.put(each.program().blueprint(), each.report()));
            for (var program : build.rejected) {
                var diagnostics = build.diagnostics.stream().filter(each -> each.belongsTo(program));
                failures.put(program.blueprint(), diagnostics.toList() + "\n" + program.listing());
            }
            Scratch.delete(classes);
        }
        return failures;
    }
}
