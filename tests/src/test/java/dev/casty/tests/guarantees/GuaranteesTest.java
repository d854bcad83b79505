package dev.casty.tests.guarantees;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.tests.guarantees.execution.Runner;
import dev.casty.tests.guarantees.oracle.Kind;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs generated programs against the delivery guarantees. {@link LongRun} does the same for thousands of seeds. */
@Isolated("redirects Casty's log")
class GuaranteesTest {
    /** The kinds of violation that the runtime is known to have. Any other kind fails the test. */
    private static final Set<Kind> KNOWN_OPEN = Set.of(
            Kind.DELIVERY_LOST,
            Kind.UNHANDLED_EFFECT_LOST,
            Kind.LOST_AT_DELETED_RECEIVER,
            Kind.REFUSAL_UNREPORTED,
            Kind.TWO_OUTCOMES,
            Kind.NEEDLESS_DEAD_LETTER,
            Kind.DELIVERY_STALLED,
            Kind.ACTOR_UNRESPONSIVE,
            Kind.NEVER_SETTLES,
            Kind.HANDLED_AGAIN_BY_SUCCESSOR,
            Kind.OUT_OF_ORDER,
            Kind.OUT_OF_ORDER_ACROSS_INCARNATIONS,
            Kind.STALE_CALL_WINS,
            Kind.CALLS_REPLAYED,
            Kind.STASHED_EFFECT_LOST,
            Kind.STASH_DROPPED_BY_DELETION,
            Kind.STASHED_EFFECT_HANDLED_TWICE,
            Kind.STASH_BLOCKS_CHANNEL,
            Kind.DELETION_DROPS_DELIVERY,
            Kind.DELETED_ACTOR_STARTS,
            Kind.DELIVERY_ID_REUSED,
            Kind.IMPORTED_SENDER_IGNORED,
            Kind.TRANSFER_HALF_LOST,
            Kind.CALL_GIVEN_UP,
            Kind.CALL_REPEATED_FOR_REPLY,
            Kind.EFFECT_EXHAUSTS_RESTARTS,
            Kind.NEVER_DEAD_LETTERED,
            Kind.FAILING_CALL_NOT_LOGGED,
            Kind.DEAD_LETTER_NOT_LOGGED,
            Kind.REMINDER_LATE,
            Kind.START_HOOK_POSTPONES_REMINDER,
            Kind.TICKS_END_AFTER_CLOCK_JUMP,
            Kind.REMINDER_STARVES_MAILBOX,
            Kind.OLD_ARGUMENTS_WIN,
            Kind.READ_LEAVES_RECORD,
            Kind.RECORD_REMAINS);

    private static final Duration SHRINK_LIMIT = Duration.ofSeconds(20);

    private final Checker checker = new Checker(Selection.ALL.ignoring(KNOWN_OPEN));

    @ParameterizedTest
    @EnumSource
    void generatedProgramsKeepTheGuarantees(Storage storage) {
        Seeds.forEach(Depth.scaled(storage == Storage.FILE ? 300 : 60), seed -> {
            var program = checker.generate(storage, seed);
            var violations = checker.check(program);
            if (!violations.isEmpty()) {
                throw new AssertionError(checker.shrink(program, violations.getFirst(), SHRINK_LIMIT));
            }
        });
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
