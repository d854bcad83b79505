package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.inspect.ActorQuery;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.Abort;
import dev.casty.saga.Cancel;
import dev.casty.saga.GetResult;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaFailedException;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.StepInterceptor;
import dev.casty.testkit.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SagaTest {
    private static final Duration SETTLED = Duration.ofMinutes(2);

    private final Agencies agencies = new Agencies();

    private void simulate(Consumer<Simulation> test) {
        Simulation.run(1, new MemoryJournal(), sim -> test.accept(sim.provide(Agencies.class, agencies)));
    }

    private static TourRef tour(Simulation sim) {
        return TourRef.of(sim.system(), "1");
    }

    private static void failAt(Simulation sim, String step, AtomicBoolean isFailing) {
        sim.provide(StepInterceptor.class, (id, isUndo) -> {
            if (isFailing.get() && step.equals((isUndo ? "undo " : "") + id.step())) {
                throw new IOException("the agency is down");
            }
        });
    }

    @Test
    void runsItsStepsInOrderAndSkipsThoseThatDoNotApply() {
        simulate(sim -> {
            assertThat(tour(sim).ask(new Tour.Plan("Venice")).step()).isEqualTo("flight");
            assertThat(tour(sim).ask(new GetResult())).containsExactly("flight in Venice", "hotel in Venice");
            assertThat(tour(sim).ask(new GetStatus()).completed()).containsExactly("flight", "hotel");
            assertThatThrownBy(() -> tour(sim).ask(new Cancel("too late"))).hasMessageContaining("already completed");
        });
    }

    @Test
    void aRefusalUndoesTheEarlierStepsInReverse() {
        simulate(sim -> {
            tour(sim).send(new Tour.Plan("no car"));
            assertThatThrownBy(() -> tour(sim).ask(new GetResult()))
                    .cause()
                    .isInstanceOf(SagaFailedException.class)
                    .hasMessage("car was refused: sold out");
            assertThat(agencies.log)
                    .containsExactly("book flight", "book hotel", "book car", "cancel hotel", "cancel flight");
        });
    }

    @Test
    void theStartIsIdempotentUntilTheEndedSagaIsDeleted() {
        simulate(sim -> {
            assertThatThrownBy(() -> tour(sim).ask(new GetStatus())).hasCauseInstanceOf(NoSuchElementException.class);
            assertThat(TourRef.find(sim.system(), "1")).isEmpty();
            tour(sim).ask(new Tour.Plan("Rome"));
            sim.advance(Duration.ofHours(23));

            assertThat(tour(sim).ask(new Tour.Plan("Rome")).phase()).isEqualTo(SagaStatus.Phase.COMPLETED);
            assertThatThrownBy(() -> tour(sim).ask(new Tour.Plan("Oslo"))).hasMessageContaining("different message");
            assertThat(agencies.log).hasSize(3);

            sim.advance(Duration.ofHours(2));
            assertThat(TourRef.find(sim.system(), "1")).isEmpty();
        });
    }

    @Test
    void aStepThatTimesOutIsUndoneToo() {
        simulate(sim -> {
            failAt(sim, "hotel", new AtomicBoolean(true));
            tour(sim).ask(new Tour.Plan("Rome"));
            sim.advance(Duration.ofMinutes(15));
            assertThat(tour(sim).ask(new GetStatus()).reason()).isEqualTo("hotel timed out");
            assertThat(agencies.log).containsExactly("book flight", "cancel hotel", "cancel flight");
        });
    }

    @Test
    void aFailingUndoIsRetriedAndReportedAsStuck() {
        simulate(sim -> {
            var isDown = new AtomicBoolean(true);
            failAt(sim, "undo hotel", isDown);
            tour(sim).ask(new Tour.Plan("no car"));
            sim.advance(Duration.ofHours(1));
            assertThat(sim.system().health().toString()).contains("UndoHotel");

            isDown.set(false);
            sim.advance(SETTLED);
            assertThat(tour(sim).ask(new GetStatus()).phase()).isEqualTo(SagaStatus.Phase.UNDONE);
            assertThat(agencies.booked).isEmpty();
        });
    }

    @Test
    void cancelWaitsForAFailingStepAndAbortDoesNot() {
        simulate(sim -> {
            failAt(sim, "car", new AtomicBoolean(true));
            tour(sim).ask(new Tour.Plan("Rome"));
            sim.advance(SETTLED);
            tour(sim).ask(new Cancel("by the customer"));
            sim.advance(SETTLED);
            assertThat(tour(sim).ask(new GetStatus()).phase()).isEqualTo(SagaStatus.Phase.RUNNING);

            tour(sim).ask(new Abort("by an operator"));
            sim.advance(SETTLED);
            assertThat(tour(sim).ask(new GetStatus()).reason()).isEqualTo("canceled: by the customer");
            assertThat(agencies.canceled).hasSize(3);
        });
    }

    @Test
    void anOperatorListsSagasByStepAndResumesOneWhoseEffectWasDropped() {
        simulate(sim -> {
            var isDown = new AtomicBoolean(true);
            failAt(sim, "car", isDown);
            List.of("1", "2").forEach(id -> TourRef.of(sim.system(), id).ask(new Tour.Plan("Rome")));
            TourRef.of(sim.system(), "3").ask(new Tour.Plan("Venice"));
            sim.advance(SETTLED);
            var operations = sim.system().inspector().operations();
            assertThat(sim.await(operations.sagas()).groups())
                    .extracting(each -> each.phase() + " " + each.step() + " " + each.count())
                    .containsExactly("RUNNING car 2", "COMPLETED  1");

            sim.await(operations.repair(
                    RepairAction.DROP,
                    EffectFilter.all().ofActor(tour(sim).path()).withStatus(EffectReport.Status.FAILING)));
            isDown.set(false);
            sim.await(operations.resumeSaga("sagas.tour-1"));
            sim.await(operations.cancelSaga("sagas.tour-2", "a duplicate", true));
            sim.advance(SETTLED);
            assertThat(List.of(agencies.legsOf("1"), agencies.legsOf("2"))).containsExactly(3L, 0L);
        });
    }

    @ParameterizedTest
    @CsvSource({"Rome, 3", "no hotel, 0", "no car, 0"})
    void allLegsAreBookedOrNoneWithACrashAtEveryCommit(String city, int legs) {
        var current = new AtomicReference<Agencies>();
        int commits = Simulation.crashAtEveryCommit(
                sim -> {
                    current.set(new Agencies());
                    tour(sim.provide(Agencies.class, current.get())).ask(new Tour.Plan(city));
                },
                SETTLED,
                sim -> {
                    assertThat(tour(sim).ask(new GetStatus()).hasEnded()).isTrue();
                    assertThat(current.get().legsOf("1")).isEqualTo(legs);
                    if (legs > 0) {
                        assertThat(tour(sim).ask(new GetResult())).hasSize(legs);
                    }
                });
        assertThat(commits).isGreaterThanOrEqualTo(3);
    }

    private static long balance(Simulation sim, String purse) {
        return PurseRef.of(sim.system(), purse).ask(new Purse.Change(0));
    }

    private static RemittanceRef remit(Simulation sim, long cents) {
        var remittance = RemittanceRef.of(sim.system(), "1");
        remittance.ask(new Remittance.Order("a", List.of("b", "c"), cents));
        return remittance;
    }

    @Test
    void anEarlyMessageIsStoredAndCallsRunInParallelWithACrashAtEveryCommit() {
        Simulation.crashAtEveryCommit(
                sim -> remit(sim, 300).ask(new Remittance.Approve("boss")), Duration.ofHours(2), sim -> {
                    assertThat(RemittanceRef.of(sim.system(), "1").ask(new GetResult()))
                            .isEqualTo(3);
                    assertThat(List.of(balance(sim, "a"), balance(sim, "b"), balance(sim, "c")))
                            .containsExactly(400L, 1_300L, 1_300L);
                });
    }

    @Test
    void aCancellationThatRacesAStepWithoutUndoNeverCreatesMoney() {
        var outcomes = new HashSet<SagaStatus.Phase>();
        for (boolean isApprovedFirst : List.of(true, false)) {
            for (boolean aborts : List.of(true, false)) {
                simulate(sim -> {
                    var remittance = remit(sim, 10);
                    sim.advance(SETTLED);
                    if (isApprovedFirst) {
                        remittance.ask(new Remittance.Approve("boss"));
                    }
                    var _ = aborts ? remittance.askAsync(new Abort("now")) : remittance.askAsync(new Cancel("now"));
                    sim.advance(SETTLED);

                    var phase = remittance.ask(new GetStatus()).phase();
                    outcomes.add(phase);
                    assertThat(List.of(balance(sim, "a"), balance(sim, "b")))
                            .isEqualTo(
                                    phase == SagaStatus.Phase.COMPLETED
                                            ? List.of(980L, 1_010L)
                                            : List.of(1_000L, 1_000L));
                });
            }
        }
        assertThat(outcomes).containsExactlyInAnyOrder(SagaStatus.Phase.COMPLETED, SagaStatus.Phase.UNDONE);
    }

    @Test
    void aFinalStepIgnoresItsTimeoutOnceItHasMadeItsCallsAndEndsCancellation() {
        simulate(sim -> {
            var payout = PayoutRef.of(sim.system(), 1);
            payout.ask(new Payout.Begin());
            sim.advance(Duration.ofMinutes(5));
            SlowPurseRef.of(sim.system()).ask(new SlowPurse.Answer());
            sim.advance(SETTLED);

            assertThat(payout.ask(new GetStatus()))
                    .extracting(SagaStatus::step, SagaStatus::reason)
                    .containsExactly("receipt", "");
            assertThatThrownBy(() -> payout.ask(new Cancel("too late")))
                    .hasMessageContaining("credit has no undo method");
            assertThat(balance(sim, "a")).isEqualTo(990);
        });
    }

    @Test
    void aRefusedCallIsNotUndone() {
        simulate(sim -> {
            assertThatThrownBy(() -> remit(sim, 900).ask(new GetResult()))
                    .hasMessageContaining("debit was refused: insufficient funds");
            assertThat(balance(sim, "a")).isEqualTo(1_000);
        });
    }

    @Test
    void aRefusedMessageLeavesTheSagaWaitingWithoutMemory() {
        simulate(sim -> {
            var remittance = remit(sim, 10);
            sim.advance(SETTLED);
            assertThatThrownBy(() -> remittance.ask(new Remittance.Approve("a")))
                    .hasMessageContaining("their own");
            sim.advance(SETTLED);
            assertThat(sim.await(sim.system().inspector().operations().state(remittance.path()))
                            .orElseThrow()
                            .inMemory())
                    .isFalse();

            var result = remittance.once("result").askAsync(new GetResult(), Duration.ofHours(1));
            sim.runUntilIdle();
            remittance.ask(new Cancel("no longer needed"));
            assertThatThrownBy(() -> sim.await(result)).hasMessageContaining("no longer needed");
            assertThat(balance(sim, "a")).isEqualTo(1_000);
        });
    }

    @Test
    void manyWaitingSagasKeepNoActorInMemory() {
        int sagas = Depth.of(50, 1_000, 100_000);
        simulate(sim -> {
            for (int saga = 0; saga < sagas; saga++) {
                RemittanceRef.of(sim.system(), "" + saga).ask(new Remittance.Order("a", List.of(), 0));
            }
            sim.advance(Duration.ofHours(1));

            assertThat(sim.system().inspector().actors(ActorQuery.all()).found())
                    .isZero();
            assertThat(sim.await(sim.system().inspector().operations().sagas()).groups())
                    .extracting(each -> each.step() + " " + each.count())
                    .containsExactly("approved " + sagas);
        });
    }

    @Test
    void anApprovalRacesItsTimeoutWithOneOutcome() {
        var outcomes = new HashSet<Boolean>();
        Seeds.forEach(
                Depth.of(20, 200, 5_000),
                seed -> Simulation.run(seed, new MemoryJournal(), sim -> {
                    var remittance = remit(sim, 10);
                    sim.advance(
                            Duration.ofHours(8).minusMillis(2).plus(sim.chance().upTo(Duration.ofMillis(4))));
                    var approval = remittance.askAsync(new Remittance.Approve("boss"));
                    sim.advance(SETTLED);

                    boolean isApproved = !approval.isCompletedExceptionally();
                    outcomes.add(isApproved);
                    assertThat(List.of(balance(sim, "a"), balance(sim, "b")))
                            .isEqualTo(isApproved ? List.of(980L, 1_010L) : List.of(1_000L, 1_000L));
                }));
        assertThat(outcomes).hasSize(2);
    }
}
