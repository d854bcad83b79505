package dev.casty.tests.guarantees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.tests.guarantees.execution.Runner;
import dev.casty.tests.guarantees.program.Feature;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs generated programs against the delivery guarantees. {@link LongRun} does the same for thousands of seeds. */
@Isolated("redirects Casty's log")
class GuaranteesTest {
    private static final Duration SHRINK_LIMIT = Duration.ofSeconds(Integer.getInteger("casty.shrink", 20));

    /** Compiling the later releases takes seconds, so a quick build has no deployments. */
    private static Checker requiring(Feature... required) {
        var features = EnumSet.allOf(Feature.class);
        features.removeIf(each -> each == Feature.DEPLOY && !Depth.hasSlowTests());
        return new Checker(new Selection(features, Selection.ALL.faults(), Selection.ALL.kinds(), Set.of(required)));
    }

    @ParameterizedTest
    @EnumSource(names = "HANDOVER", mode = EnumSource.Mode.EXCLUDE)
    void generatedProgramsKeepTheGuarantees(Storage storage) {
        search(requiring(), storage, storage.isCluster() ? Depth.of(2, 16, 1_000) : Depth.of(4, 40, 4_000));
    }

    @ParameterizedTest
    @EnumSource(names = {"DATABASE", "SHARED"})
    void programsWithTransactionsAndSagasKeepTheGuarantees(Storage storage) {
        int seeds = storage.isCluster() ? Depth.of(1, 8, 1_000) : Depth.of(1, 24, 4_000);

        var coverage = search(requiring(Feature.BANK, Feature.SHOP), storage, seeds);

        Seeds.checkSample(
                seeds, () -> assertThat(coverage.of("committed errands")).isPositive());
    }

    @ParameterizedTest
    @EnumSource(names = "HANDOVER", mode = EnumSource.Mode.EXCLUDE)
    void schedulesPoolsAndSubscriptionsKeepTheGuarantees(Storage storage) {
        int seeds = storage.isCluster() ? Depth.of(1, 3, 500) : Depth.of(1, 6, 2_000);

        var coverage = search(requiring(Feature.SCHEDULES, Feature.POOLS, Feature.SUBSCRIPTIONS), storage, seeds);

        Seeds.checkSample(seeds, () -> assertThat(coverage.of("scheduled runs")).isPositive());
    }

    @ParameterizedTest
    @EnumSource(names = "HANDOVER", mode = EnumSource.Mode.EXCLUDE)
    void noShedOrWithdrawnRequestTakesEffect(Storage storage) {
        int seeds = storage.isCluster() ? Depth.of(0, 3, 400) : Depth.of(0, 8, 400);
        assumeTrue(seeds > 0, "a flood takes seconds");

        search(requiring(Feature.OVERLOAD), storage, seeds);
    }

    @Test
    void aSerialProgramHasTheOutcomeOfItsTwins() {
        search(requiring(Feature.SERIAL), Storage.DATABASE, Depth.of(4, 100, 10_000));
    }

    private static Coverage search(Checker checker, Storage storage, int seeds) {
        var coverage = new Coverage();
        long runs = Seeds.forEach(seeds, seed -> {
            var program = checker.generate(storage, seed);
            var violations = checker.check(program, coverage::add);
            if (!violations.isEmpty()) {
                throw new AssertionError(checker.shrink(program, violations.getFirst(), SHRINK_LIMIT));
            }
        });
        System.out.println(runs + " seeds on " + storage + ": " + coverage);
        return coverage;
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMORY", "FILE"})
    void aSeedAlwaysGivesTheSameTrace(Storage storage) {
        Seeds.forEach(1, seed -> {
            var first = Runner.run(requiring().generate(storage, seed), Set.of());
            var second = Runner.run(requiring().generate(storage, seed), Set.of());

            assertThat(second.all(Attempt.class)).isEqualTo(first.all(Attempt.class));
        });
    }
}
