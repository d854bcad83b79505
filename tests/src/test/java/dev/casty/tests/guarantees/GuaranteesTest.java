package dev.casty.tests.guarantees;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.tests.guarantees.execution.Runner;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Feature;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs generated programs against the rules in {@code docs/guide/delivery-guarantees.md}. {@link LongRun} does the same
 * for thousands of seeds.
 */
@Isolated("redirects Casty's log")
class GuaranteesTest {
    private static final Duration SHRINK_LIMIT = Duration.ofSeconds(20);

    private final Checker checker = new Checker(new Selection(
            EnumSet.complementOf(EnumSet.of(Feature.DEPLOY)), Selection.ALL.faults(), Selection.ALL.kinds()));
    private final Checker deploying = new Checker(new Selection(
            Selection.ALL.features(), Selection.ALL.faults(), Selection.ALL.kinds(), Set.of(Feature.DEPLOY)));

    @ParameterizedTest
    @EnumSource
    void generatedProgramsKeepTheGuarantees(Storage storage) {
        int seeds = storage == Storage.FILE ? Depth.of(10, 30, 4_000) : Depth.of(2, 4, 1_000);
        Seeds.forEach(seeds, seed -> check(checker, storage, seed));
    }

    /** Compiling the later releases takes seconds. */
    @Slow
    @ParameterizedTest
    @EnumSource
    void generatedProgramsKeepTheGuaranteesAcrossDeployments(Storage storage) {

        int seeds = storage == Storage.FILE ? Depth.of(10, 15, 2_000) : Depth.of(2, 3, 500);
        Seeds.forEach(seeds, seed -> check(deploying, storage, seed));
    }

    @Slow
    @ParameterizedTest
    @EnumSource
    void readModelsErasureAndSagasAgreeWithTheStatesInGeneratedPrograms(Storage storage) {
        var trading = new Checker(new Selection(
                Selection.ALL.features(),
                Selection.ALL.faults(),
                Selection.ALL.kinds(),
                Set.of(Feature.SHOP, Feature.DEPLOY)));
        int seeds = storage == Storage.FILE ? Depth.of(5, 10, 2_000) : Depth.of(1, 2, 500);
        Seeds.forEach(seeds, seed -> check(trading, storage, seed));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource({
        "FILE, 23975, a delivery waits for room in the mailbox of an actor that stops",
        "FILE, 24539, an actor sets a repeating reminder while the clock is ahead and then stops",
        "REPLICAS, 31144, a partition hides the commit of a handler that has refused a delivery",
        "SHARED, 4750, the commit that confirmed a stopped sender's delivery is lost",
        "SHARED, 8088, a node replies to a delivery while it believes that the sender's node is dead",
        "SHARED, 9098, a child reads its state during a database outage that its parent survives",
        "REPLICAS, 2599, two replicas of an empty shard without an owner leave one after the other"
    })
    void rareProgramsThatOnceFailedKeepTheGuarantees(Storage storage, long seed, String scenario) {
        // These seeds were found without the added features, which would make them different programs.
        var features = EnumSet.complementOf(EnumSet.copyOf(Feature.ADDED));
        check(new Checker(new Selection(features, Selection.ALL.faults(), Selection.ALL.kinds())), storage, seed);
    }

    @Slow
    @ParameterizedTest(name = "{2}")
    @CsvSource({
        "SHARED, 6441, an attempt that was lost arrives after its delivery has been given up",
        "SHARED, 6366, later deliveries are rejected as early while the first is being given up",
        "SHARED, 6128, a stop hook writes on a tombstone that has an unwritten outcome",
        "SHARED, 5719, a message looks for a named actor whose stop waits for the database"
    })
    void rareDeploymentsThatOnceFailedKeepTheGuarantees(Storage storage, long seed, String scenario) {
        check(withFeaturesUpTo(Feature.DEPLOY, Set.of(Feature.DEPLOY)), storage, seed);
    }

    /** Later features would turn a seed that once failed into a different program. */
    private static Checker withFeaturesUpTo(Feature last, Set<Feature> required) {
        return new Checker(new Selection(
                EnumSet.range(Feature.CHANGE, last), Selection.ALL.faults(), Selection.ALL.kinds(), required));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource({
        "SHARED, 600, a delivery is given up behind an event that is still failing",
        "FILE, 1325, an actor without a state records a given-up delivery and then sets a reminder"
    })
    void rareEvictionsThatOnceFailedKeepTheGuarantees(Storage storage, long seed, String scenario) {
        var features = EnumSet.range(Feature.CHANGE, Feature.EVICTION);
        features.remove(Feature.DEPLOY);
        var selection =
                new Selection(features, Selection.ALL.faults(), Selection.ALL.kinds(), Set.of(Feature.EVICTION));

        check(new Checker(selection), storage, seed);
    }

    @Test
    void aKeyedActorWhoseReminderDeletesItOnAFullDiskDoesNotRestartForever() {
        check(withFeaturesUpTo(Feature.ONCE, Set.of()), Storage.FILE, 3852);
    }

    @Test
    void aDeletedActorForgetsAReplyThatItsPollingCallerHasGivenUpOn() {
        check(withFeaturesUpTo(Feature.NO_DEADLINE, Set.of()), Storage.FILE, 4750);
    }

    @Test
    void aKeyedActorThatADeliveryStopsOnAFullDiskBacksOff() {
        var features = EnumSet.of(
                Feature.KEYS,
                Feature.ONCE,
                Feature.EVENTS,
                Feature.DELIVER,
                Feature.CALL,
                Feature.REMIND,
                Feature.REMIND_EVERY,
                Feature.DELETE,
                Feature.STOP);

        check(
                new Checker(new Selection(features, Set.of(Fault.FULL_DISK), Selection.ALL.kinds())),
                Storage.FILE,
                21412);
    }

    private static void check(Checker checker, Storage storage, long seed) {
        var program = checker.generate(storage, seed);
        var violations = checker.check(program);
        if (!violations.isEmpty()) {
            throw new AssertionError(checker.shrink(program, violations.getFirst(), SHRINK_LIMIT));
        }
    }

    @Test
    void aSeedAlwaysGivesTheSameTrace() {
        Seeds.forEach(1, seed -> {
            var first = Runner.run(checker.generate(Storage.FILE, seed), Set.of());
            var second = Runner.run(checker.generate(Storage.FILE, seed), Set.of());

            assertThat(second.all(Attempt.class)).isEqualTo(first.all(Attempt.class));
        });
    }
}
