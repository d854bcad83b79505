package dev.casty.tests.erasure;

import static dev.casty.tests.erasure.Markers.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.NoReplyException;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.RepairAction;
import dev.casty.inspect.RepairResult;
import dev.casty.journal.MemoryJournal;
import dev.casty.stream.Logged;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class SimulatedErasureTest {
    private static final Duration SETTLED = Duration.ofMinutes(1);

    private static PatientRef patient(ActorSystem system) {
        return PatientRef.of(system, "1");
    }

    private static void admit(ActorSystem system) {
        patient(system).once("admission").ask(new Patient.Admit(NAME));

        patient(system).ask(new Patient.Describe());
    }

    @Test
    void pendingEffectsAreCarriedOutAndLeaveNothingWhereverTheProcessCrashes() {
        Seeds.forEach(Depth.of(40, 150, 10_000), seed -> {
            var journal = new MemoryJournal();
            Simulation.run(seed, journal, sim -> {
                sim.slowDisk(Duration.ZERO, Duration.ofMillis(5));
                admit(sim.system());
                var erased = patient(sim.system()).askAsync(new Patient.Erase(false));
                crashSoon(sim, 10);
                if (!erased.isDone() || erased.isCompletedExceptionally()) {
                    patient(sim.system()).ask(new Patient.Erase(false));
                }
                crashSoon(sim, 4_000);
                patient(sim.system()).ask(new Patient.Discharge());
                crashSoon(sim, 20);
                sim.advance(SETTLED);

                assertThat(patient(sim.system()).ask(new Patient.Describe()))
                        .isEqualTo("name= fees=100 visits=1 recalls=1");
            });
            assertThat(Markers.in(journal)).isEmpty();
        });
    }

    private static void crashSoon(Simulation sim, int maxMillis) {
        sim.advance(Duration.ofMillis(sim.chance().upTo(maxMillis)));
        sim.runPartly();
        sim.crash();
    }

    @Test
    void withoutAnErasureTheNameStays() {
        var journal = new MemoryJournal();
        Simulation.run(1, journal, sim -> admit(sim.system()));
        assertThat(Markers.in(journal)).isNotEmpty();
    }

    @Test
    void aRepeatedRequestIsAnsweredAsErasedAndDoesNotRunAgain() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            admit(sim.system());
            patient(sim.system()).ask(new Patient.Erase(false));
            sim.restart();

            assertThatThrownBy(() -> patient(sim.system()).once("admission").ask(new Patient.Admit(NAME)))
                    .isInstanceOfSatisfying(
                            NoReplyException.class,
                            failure -> assertThat(failure.isErased()).isTrue())
                    .hasMessageContaining("erased")
                    .hasMessageNotContaining(NAME);
            assertThat(patient(sim.system()).ask(new Patient.Describe())).startsWith("name= fees=100");
        });
    }

    @Test
    void aTombstoneKeepsNoOldValue() {
        var journal = new MemoryJournal();
        Simulation.run(1, journal, sim -> {
            patient(sim.system()).once("admission").ask(new Patient.Admit(NAME));
            patient(sim.system()).ask(new Patient.Erase(true));
            sim.advance(SETTLED);
        });
        assertThat(Markers.in(journal)).isEmpty();
    }

    @Test
    void operatorsSeeTheDeadLettersWithoutTheName() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            patient(sim.system()).ask(new Patient.Admit(NAME));
            sim.advance(SETTLED);
            var operations = sim.system().inspector().operations();
            var path = patient(sim.system()).path();

            assertThat(sim.await(operations.state(path)).toString()).contains(NAME);

            patient(sim.system()).ask(new Patient.Erase(false));

            assertThat(sim.await(operations.state(path)).toString()).doesNotContain(NAME);
            var effects = sim.await(operations.effects(EffectFilter.all(), "", 10));
            assertThat(effects.toString()).contains("Marked", "Plain", "erased").doesNotContain(NAME);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadLetterThatHasNoSensitiveComponentOrNeedsItCanStillBeResent(boolean hasIban) {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var operations = sim.system().inspector().operations();
            var lab = LabRef.of(sim.system(), "paid");
            patient(sim.system()).ask(new Patient.Pay(500, hasIban));
            sim.advance(SETTLED);

            assertThat(sim.await(operations.erase("erasure.patient-1")).problems())
                    .singleElement()
                    .asString()
                    .contains("dead letters");

            lab.ask(new Lab.Open());
            sim.await(operations.repair(RepairAction.RESEND, EffectFilter.all(), progress -> {}));
            sim.advance(SETTLED);

            assertThat(lab.ask(new Lab.Open())).isEqualTo(500);
            assertThat(sim.await(operations.erase("erasure.patient-1")))
                    .isEqualTo(new RepairResult(1, 0, 0, List.of()));
        });
    }

    @Test
    void anOperatorIsWarnedOfSensitiveFieldsThatStillHaveValues() {
        try (var log = new CapturedLog()) {
            Simulation.run(1, new MemoryJournal(), sim -> {
                var operations = sim.system().inspector().operations();
                patient(sim.system()).ask(new Patient.Admit(NAME));
                sim.await(operations.erase("erasure.patient-1"));

                patient(sim.system()).ask(new Patient.Erase(false));
                sim.await(operations.erase("erasure.patient-1"));
            });

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("current @Sensitive values"))
                    .singleElement()
                    .asString()
                    .contains("[card]");
        }
    }

    @Test
    void anOperatorsErasureCompletesOnASlowDisk() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            patient(sim.system()).once("echo").ask(new Patient.Echo(NAME));
            sim.slowDisk(Duration.ofSeconds(3), Duration.ofSeconds(3));

            var result = sim.await(sim.system().inspector().operations().erase("erasure.patient-1"));

            assertThat(result.problems()).isEmpty();
        });
    }

    @Test
    void anUnknownNameIsSkipped() {
        Simulation.run(
                1,
                new MemoryJournal(),
                sim -> assertThat(
                                sim.await(sim.system().inspector().operations().erase("erasure.patient-typo")))
                        .isEqualTo(new RepairResult(0, 1, 0, List.of())));
    }

    @Test
    void anExpiredReplyLeavesAnIdleActor() {
        var journal = new MemoryJournal();
        Simulation.run(1, journal, sim -> {
            patient(sim.system()).once("echo").ask(new Patient.Echo(NAME));
            sim.advance(Duration.ofMinutes(59));
        });
        assertThat(Markers.in(journal)).isNotEmpty();

        Simulation.run(1, journal, sim -> sim.advance(Duration.ofMinutes(122)));
        assertThat(Markers.in(journal)).isEmpty();
    }

    @Test
    void anErasureThroughAnyNodeSurvivesAFailover() {
        Seeds.forEach(
                Depth.of(4, 15, 1_000),
                seed -> ClusterSimulation.runWithSharedJournal(seed, 3, sim -> {
                    DonorRef.of(sim.node(0), "1").ask(new Donor.Donate(NAME, 3));
                    DonorRef.of(sim.node(1), "1").ask(new Donor.Forget(false));
                    var _ = sim.node(0).inspector().operations().erase("erasure.donor-1");
                    sim.advance(Duration.ofMillis(sim.chance().upTo(20)));
                    sim.kill(1);
                    sim.advance(SETTLED);

                    assertThat(sim.await(sim.node(2).inspector().operations().erase("erasure.donor-1"))
                                    .problems())
                            .isEmpty();
                    assertThat(DonorRef.of(sim.node(0), "1")
                                    .history()
                                    .page(10)
                                    .map(Logged::event)
                                    .items())
                            .hasSize(3)
                            .containsOnly(new Donor.Donated(null, 5));
                    assertThat(DonorRef.find(sim.node(0), "1")).isEmpty();
                }));
    }
}
