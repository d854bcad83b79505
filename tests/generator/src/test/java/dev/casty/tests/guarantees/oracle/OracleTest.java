package dev.casty.tests.guarantees.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.trace.Observation.Called;
import dev.casty.tests.guarantees.trace.Observation.DeadLetter;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.Limited;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Stuck;
import dev.casty.tests.guarantees.trace.Observation.Warning;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the oracle's verdicts on deliveries, calls and reminders. */
class OracleTest {
    private static final Command DELIVER = new Command.Deliver("b", List.of());
    private static final Command CALL = new Command.Call(Command.Style.ONE_WAY, 0, List.of());
    private static final Command REMIND = new Command.Remind("first", 1_000, false, List.of());

    private final TraceBuilder trace = new TraceBuilder();
    private int sender;

    /** Commits a request to the actor "a", and returns the effect that it creates. */
    private Effect commit(Command command) {
        var attempt = trace.request("a", sender, command);
        sender = attempt.id();
        trace.release(sender);
        return trace.effect(attempt, 0);
    }

    private List<Kind> settle(int receiver) {
        trace.settle();
        trace.read("a", sender);
        trace.read("b", receiver);
        return trace.violations();
    }

    private void call(Effect effect, boolean succeeds) {
        trace.add(at -> new Called(at, effect.receiver(), 1, effect.id(), "id-" + effect.id(), succeeds));
    }

    @Test
    void anAttemptThatACrashRolledBackIsNoDuplicate() {
        var delivery = commit(DELIVER);
        trace.handle(delivery, 0);

        assertThat(settle(trace.handle(delivery, 0))).isEmpty();
    }

    @Test
    void twoCommittedAttemptsAreADuplicate() {
        var delivery = commit(DELIVER);

        assertThat(settle(trace.handle(delivery, trace.handle(delivery, 0)))).containsExactly(Kind.HANDLED_TWICE);
    }

    @Test
    void aSuccessorMustNotHandleADeliveryAgain() {
        var delivery = commit(DELIVER);
        trace.release(trace.request("b", trace.handle(delivery, 0), new Command.Delete())
                .id());

        assertThat(settle(trace.handle(delivery, 0))).containsExactly(Kind.HANDLED_AGAIN_BY_SUCCESSOR);
    }

    @Test
    void aDeliveryIsLostOnlyAfterTheSystemHasHadTime() {
        commit(DELIVER);

        assertThat(trace.violations()).isEmpty();
        assertThat(settle(0)).containsExactly(Kind.DELIVERY_LOST);
    }

    @Test
    void aDeadLetterNeedsACause() {
        var delivery = commit(DELIVER);
        trace.add(at -> new Limited(at, delivery.id(), 3));
        trace.add(at -> new DeadLetter(at, "b", delivery.id()));

        assertThat(settle(0)).containsExactly(Kind.NEEDLESS_DEAD_LETTER);
    }

    @Test
    void aFailingDeliveryWithALimitMayBeDeadLettered() {
        var delivery = commit(DELIVER);
        trace.add(at -> new Limited(at, delivery.id(), 3));
        trace.attempt(delivery, 0, Result.FAILED);
        trace.add(at -> new DeadLetter(at, "b", delivery.id()));

        assertThat(settle(0)).isEmpty();
    }

    @Test
    void deliveriesKeepTheirOrder() {
        var first = commit(DELIVER);
        var second = commit(DELIVER);

        assertThat(settle(trace.handle(first, trace.handle(second, 0)))).containsExactly(Kind.OUT_OF_ORDER);
    }

    @Test
    void aStashedDeliveryMayBeOvertaken() {
        var first = commit(DELIVER);
        var second = commit(DELIVER);
        int stashed = trace.attempt(first, 0, Result.STASHED).id();

        assertThat(settle(trace.handle(first, trace.handle(second, stashed)))).isEmpty();
    }

    @Test
    void aStashedDeliveryMustStillBeHandled() {
        assertThat(settle(trace.attempt(commit(DELIVER), 0, Result.STASHED).id()))
                .containsExactly(Kind.STASHED_EFFECT_LOST);
    }

    @Test
    void aCallMayBeRepeatedButNotAfterANewerOne() {
        var first = commit(CALL);
        var second = commit(CALL);
        call(first, true);
        call(first, true);
        call(second, true);
        assertThat(trace.violations()).isEmpty();

        call(first, true);
        assertThat(trace.violations()).containsExactly(Kind.STALE_CALL_WINS);
    }

    @ParameterizedTest
    @CsvSource({"PAUSE, 0, true, 0", "PAUSE, 1, true, 1", "PAUSE, 2, true, 1", "PAUSE, 0, false, 1", "CRASH, 0, true, 1"
    })
    void onlyAReplacedInstanceMayRepeatAnOlderCallAndOnlyAfterAPause(
            Fault fault, int instance, boolean isRepetition, int violations) {
        var first = commit(CALL);
        var second = commit(CALL);
        trace.add(at -> new Injected(at, fault));
        if (isRepetition) {
            call(first, true);
        }
        call(second, true);
        trace.add(at -> new Called(at, first.receiver(), instance, first.id(), "id-" + first.id(), true));

        assertThat(trace.violations()).hasSize(violations).allMatch(Kind.STALE_CALL_WINS::equals);
    }

    @Test
    void twoCallsMustNotShareAnId() {
        for (var call : List.of(commit(CALL), commit(CALL))) {
            trace.add(at -> new Called(at, call.receiver(), 1, call.id(), "same", true));
        }

        assertThat(trace.violations()).containsExactly(Kind.DELIVERY_ID_REUSED);
    }

    @Test
    void aCallThatFailsForLongIsLogged() {
        var call = commit(CALL);
        call(call, false);
        trace.advance(120_000);
        call(call, false);
        assertThat(trace.violations()).containsExactly(Kind.FAILING_CALL_NOT_LOGGED);

        trace.add(at -> new Warning(at, "Call from /a to /gateway has been stuck for 60 s"));
        assertThat(trace.violations()).containsExactly(Kind.FAILING_CALL_NOT_LOGGED);

        trace.add(at -> new Stuck(at, "a", "gateway", ""));
        assertThat(trace.violations()).isEmpty();
    }

    @Test
    void aCanceledReminderMustNotFire() {
        var reminder = commit(REMIND);
        sender = trace.handle(
                reminder,
                trace.request("a", sender, new Command.Cancel("first")).id());

        assertThat(settle(0)).containsExactly(Kind.CANCELED_REMINDER_FIRED);
    }

    @Test
    void aReminderMustFire() {
        commit(REMIND);

        assertThat(settle(0)).containsExactly(Kind.REMINDER_LOST);
    }

    @Test
    void aReminderIsPunctualOnAnIdleSystem() {
        var reminder = commit(REMIND);
        trace.advance(1_101);
        sender = trace.handle(reminder, sender);

        assertThat(settle(0)).containsExactly(Kind.REMINDER_LATE);
    }

    @Test
    void aReminderMayBeLateAfterAFault() {
        var reminder = commit(REMIND);
        trace.add(at -> new Injected(at, Fault.CRASH));
        trace.advance(5_000);
        sender = trace.handle(reminder, sender);

        assertThat(settle(0)).isEmpty();
    }

    @Test
    void aWarningReportsAStashedDeliveryWhoseDeletionIsUnconfirmed() {
        var delivery = commit(new Command.Deliver("b", List.of(new Command.Stash())));
        int stashed = trace.attempt(delivery, 0, Result.STASHED).id();
        trace.release(trace.request("b", stashed, new Command.Delete()).id());
        assertThat(settle(0)).containsExactly(Kind.STASH_DROPPED_BY_DELETION);

        trace.add(at -> new Warning(
                at, "Delivery for /b may have been dead-lettered: it was stashed when the actor deleted its state"));
        assertThat(trace.violations()).isEmpty();
    }
}
