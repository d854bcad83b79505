package dev.casty.tests.workflows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.casty.saga.SagaStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.tests.workflows.SagaShape.Change;
import dev.casty.tests.workflows.StepShape.Trait;
import dev.casty.tests.workflows.StepShape.Work;
import dev.casty.tests.workflows.Violation.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the oracle rejects wrong outcomes, which a correct runtime never produces. */
class OracleTest {
    private static final String DEBIT = "step0.0";
    private static final String CREDIT = "step2.0";

    /** A debit, an approval and a credit, as in the guide. */
    private static final SagaShape TRANSFER = new SagaShape(
            1,
            List.of(
                    new StepShape(0, Work.CALL, Set.of(Trait.UNDOABLE, Trait.TIMEOUT)),
                    new StepShape(1, Work.AWAIT, Set.of()),
                    new StepShape(2, Work.CALL, Set.of(Trait.TIMEOUT))),
            new Change(Change.Kind.RENAME, 0, 0),
            false,
            false,
            false,
            false);

    private final Trouble refusedRefund = new Trouble(Troubles.undoOf(DEBIT), Trouble.Kind.REFUSES, 0);
    private final History history = new History(
            new Run("run", "key", List.of(), List.of(refusedRefund), Run.Decision.RETRY), () -> Duration.ZERO);

    @Test
    void aRefundWithoutItsDebitCreatesMoney() {
        assertViolates(Kind.MONEY_CREATED, ended(Phase.UNDONE, Map.of(DEBIT, -1))::checkEnd);
    }

    @Test
    void anUndoneSagaMustLeaveNoEffect() {
        assertViolates(Kind.EFFECT_LEFT, ended(Phase.UNDONE, Map.of(CREDIT, 1))::checkEnd);
    }

    @Test
    void aCompletedSagaMustHaveEveryEffect() {
        assertViolates(Kind.EFFECT_MISSING, ended(Phase.COMPLETED, Map.of(CREDIT, 1))::checkEnd);
    }

    @Test
    void anAcceptedMessageMustBeHandledOrDeadLettered() {
        history.accepted.add("step1");

        assertViolates(Kind.MESSAGE_LOST, ended(Phase.UNDONE, Map.of())::checkEnd);
    }

    @Test
    void aSagaMustNotStayAtAStepThatNeedsNoMessage() {
        assertViolates(Kind.STALLED, waiting(Phase.RUNNING, "step0", false)::checkUnfinished);
    }

    @Test
    void aSagaMustNotWaitForAnOperatorIfItsAccountsKnowThatTheStepIsDone() {
        var status = new SagaStatus(Phase.RUNNING, "step2", List.of(), "", Instant.EPOCH);

        assertViolates(Kind.NEEDLESS_WAIT, oracle(status, Map.of(DEBIT, 1, CREDIT, 1), true)::checkWait);
    }

    @Test
    void anUndoMayWaitForAnOperatorOnlyAfterARefusal() throws Violation {
        var oracle = waiting(Phase.UNDOING, "step0", true);
        assertViolates(Kind.NEEDLESS_WAIT, oracle::checkWait);

        history.strikes(refusedRefund.target(), refusedRefund.kind());

        assertThat(oracle.checkWait()).isEqualTo(Oracle.Wait.UNDO_REFUSED);
    }

    @Test
    void aWaitingSagaMustShowInTheHealth() {
        assertViolates(Kind.WRONG_HEALTH, waiting(Phase.UNDOING, "step0", false)::checkWait);
    }

    @ParameterizedTest
    @CsvSource({"UNDONE, true, true", "UNDONE, false, false", "COMPLETED, true, false"})
    void aSagaMayLeaveAReportIfItIsUndoneAfterACallOfItsStart(Phase phase, boolean startCalls, boolean isAccepted)
            throws Violation {
        var saga = new SagaShape(1, List.of(), TRANSFER.change(), startCalls, false, false, false);
        var status = new SagaStatus(phase, "", List.of(), "", Instant.EPOCH);
        history.isOpposed = true;

        var oracle = new Oracle(saga, history, new Outcome(status, Map.of(), List.of(), Set.of(), false, true, false));

        if (isAccepted) {
            oracle.checkEnd();
        } else {
            assertViolates(Kind.WRONG_HEALTH, oracle::checkEnd);
        }
    }

    private Oracle ended(Phase phase, Map<String, Integer> effects) {
        return oracle(new SagaStatus(phase, "", List.of(), "", Instant.EPOCH), effects, false);
    }

    private Oracle waiting(Phase phase, String step, boolean isReported) {
        return oracle(new SagaStatus(phase, step, List.of(), "", Instant.EPOCH), Map.of(DEBIT, 1), isReported);
    }

    private Oracle oracle(SagaStatus status, Map<String, Integer> effects, boolean isReported) {
        return new Oracle(
                TRANSFER, history, new Outcome(status, effects, List.of(), Set.of(), isReported, false, false));
    }

    private static void assertViolates(Kind kind, ThrowingCallable check) {
        assertThatExceptionOfType(Violation.class)
                .isThrownBy(check)
                .satisfies(violation -> assertThat(violation.kind).isEqualTo(kind));
    }
}
