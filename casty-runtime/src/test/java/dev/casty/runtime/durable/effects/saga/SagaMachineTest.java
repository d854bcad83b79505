package dev.casty.runtime.durable.effects.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.runtime.durable.effects.saga.Explorer.Shape;
import dev.casty.runtime.durable.effects.saga.SagaMachine.Next;
import dev.casty.runtime.durable.effects.saga.SagaState.Stage;
import dev.casty.runtime.durable.effects.verdict.Verdict;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.spi.SagaStep;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@Slow
class SagaMachineTest {
    @Test
    void everyShortSagaEndsWithAllEffectsOrNoneWhateverHappens() {
        var stages = EnumSet.noneOf(Stage.class);
        var sagas = Stream.of(List.<Shape>of());
        for (int length = Depth.of(3, 3, 4); length > 0; length--) {
            sagas = sagas.flatMap(first -> Stream.of(Shape.values())
                    .map(last -> Stream.concat(first.stream(), Stream.of(last)).toList()));
        }

        sagas.forEach(each -> stages.addAll(new Explorer(each).explore()));

        assertThat(stages).containsExactly(Stage.values());
    }

    private static SagaStep step(String name) {
        return SagaStep.step(name, name, (id, message) -> {});
    }

    /** Runs the steps of a release until the saga has begun {@code wait}, or has ended. */
    private static SagaState run(SagaState from, List<String> log, SagaStep... steps) {
        var machine = new SagaMachine(new SagaPlan("saga", List.of(steps), passed -> false), from);
        var next = from == SagaState.NEW ? machine.start() : machine.received("");
        while (next != Next.END && machine.state().stage() != Stage.WAITING) {
            if (next == Next.DECIDE) {
                next = machine.decided(true);
            } else {
                log.add(machine.current().name());
                machine.attemptEnded(0, "", false);
                next = machine.callsEnded();
            }
        }
        return machine.state();
    }

    @Test
    void aReleaseThatLacksAStepWhoseUndoIsOwedCannotContinue() {
        var wait = SagaStep.await("wait", (id, message) -> {});
        var started = run(SagaState.NEW, new ArrayList<>(), step("fee").undo("refund", (id, message) -> {}), wait);

        assertThatThrownBy(() -> run(started, new ArrayList<>(), wait)).hasMessageContaining("has no step fee");
    }

    @Test
    void aLastStepThatNothingCanUndoCompletesTheSagaDespiteATimeoutAndACancellation() {
        var machine = new SagaMachine(
                new SagaPlan("saga", List.of(step("pay").pointOfNoReturn()), passed -> false), SagaState.NEW);
        machine.start();
        machine.decided(true);
        machine.attemptEnded(1, "", false);
        machine.timedOut();
        machine.cancel("too slow", false);
        machine.answered(Verdict.DONE, "", 0);
        machine.callsEnded();
        machine.decided(true);

        assertThat(machine.state().phase()).isEqualTo(Phase.COMPLETED);
    }

    @Test
    void aStepWhoseCallIsRefusedIsUndoneOnlyIfItHasMadeARequestToo() {
        for (boolean requests : new boolean[] {false, true}) {
            var debit = step("debit").withActors().undo("refund", (id, message) -> {});
            var machine = new SagaMachine(
                    new SagaPlan("saga", List.of(requests ? debit.requests() : debit), passed -> false), SagaState.NEW);
            machine.start();
            machine.decided(true);
            machine.attemptEnded(1, "", false);
            machine.answered(Verdict.NOTHING, "was refused", 0);
            machine.callsEnded();

            assertThat(machine.state().phase()).isEqualTo(requests ? Phase.UNDOING : Phase.UNDONE);
        }
    }

    @Test
    void aMovedStepRunsOnceWhicheverReleaseBeginsAndEndsTheSaga() {
        var wait = SagaStep.await("wait", (id, message) -> {});
        var movedBack = List.of(
                new SagaStep[] {step("old"), wait, step("new").retired("")},
                new SagaStep[] {step("old").retired("new"), wait, step("new")});
        var movedAhead = List.of(
                new SagaStep[] {step("new").retired(""), wait, step("old")},
                new SagaStep[] {step("new"), wait, step("old").retired("new")});
        for (var releases : List.of(movedBack, movedAhead)) {
            for (var first : releases) {
                for (var second : releases) {
                    var log = new ArrayList<String>();
                    assertThat(run(run(SagaState.NEW, log, first), log, second).stage())
                            .isEqualTo(Stage.ENDED);
                    assertThat(log).hasSize(1);
                }
            }
        }
    }

    @Test
    void aHeldSagaIsBeforeEveryStepThatTheNextReleaseHasAddedThere() {
        var old = new SagaMachine(new SagaPlan("saga", List.of(step("pay")), String::isEmpty), SagaState.NEW);
        old.start();
        assertThat(old.staysHeld()).isTrue();

        var steps = List.of(step("screen"), step("approve"), step("pay"));
        var next = new SagaMachine(new SagaPlan("saga", steps, passed -> false), old.state());

        assertThat(next.position()).isZero();
        assertThat(next.staysHeld()).isFalse();
        assertThat(next.current().name()).isEqualTo("screen");
    }
}
