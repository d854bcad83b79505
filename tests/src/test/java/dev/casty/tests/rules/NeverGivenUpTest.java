package dev.casty.tests.rules;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import dev.casty.tests.rules.Herald.Listener;
import dev.casty.tests.rules.Herald.News;
import dev.casty.tests.rules.Teller.Note;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rule 17: events and compensations are never given up, and keep their order, also after a stash. */
@Slow
class NeverGivenUpTest {
    /** Enough for some of them to be on another node than their sender. */
    private static final List<String> NAMES = List.of("a", "b", "c", "d");

    private static void announce(Deployment app, String herald, String town, String text) {
        HeraldRef.of(app.nodes().getFirst(), herald).ask(new News(town, text), ofMinutes(1));
    }

    private static Herald_ListenerRef town(Deployment app, String name) {
        return Herald_ListenerRef.of(app.nodes().getFirst(), name);
    }

    private static List<String> heardIn(Deployment app, String name) {
        return town(app, name).ask(new Listener.Show(), ofMinutes(1));
    }

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void aStashedEventThatFailsHoldsBackOnlyItsOwnEmitterUntilItIsHandled(Storage storage) {
        storage.run(app -> {
            NAMES.forEach(name -> announce(app, "royal", name, "first"));
            app.advance(ofSeconds(30)); // the idle channels continue with new sequences
            app.script.failing.add("first");
            NAMES.forEach(name -> town(app, name).ask(new Listener.Open(), ofMinutes(1)));
            app.crash();
            NAMES.forEach(name -> announce(app, "royal", name, "second"));
            NAMES.forEach(name -> announce(app, "local", name, "unrelated"));
            app.advance(ofSeconds(20));
            assertThat(NAMES).allSatisfy(name -> assertThat(heardIn(app, name)).containsExactly("unrelated"));

            app.script.failing.clear();
            app.advance(ofMinutes(1));

            assertThat(NAMES)
                    .allSatisfy(name -> assertThat(heardIn(app, name)).containsExactly("unrelated", "first", "second"));
            assertThat(app.deadLetters()).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void anEventThatIsStashedWhenItsFollowerIsDeletedWaitsForAnOperator(Storage storage) {
        storage.run(app -> {
            announce(app, "royal", "rome", "first");
            app.advance(ofSeconds(1));
            town(app, "rome").ask(new Listener.Delete(), ofMinutes(1));
            app.crash();
            app.advance(ofSeconds(30));
            assertThat(Herald_ListenerRef.all(app.nodes().getFirst())).isEmpty();

            town(app, "rome").ask(new Listener.Open(), ofMinutes(1));
            var operations = app.nodes().getFirst().inspector().operations();
            var _ = operations.repair(RepairAction.RESEND, EffectFilter.all());
            app.advance(ofSeconds(30));

            assertThat(heardIn(app, "rome")).containsExactly("first");
        });
    }

    @ParameterizedTest
    @EnumSource
    void aCompensationOutlastsItsReceiversLimitsAndACrash(Storage storage) {
        storage.run(app -> {
            for (var name : NAMES) {
                var hotel = app.teller(name);
                app.script.failing.add("cancel " + name);
                app.script.run(app.teller("trip"), ctx -> {
                    ctx.deliverTo(hotel).send(new Note("book"));
                    ctx.compensate(hotel).send(new Note("cancel " + name));
                    ctx.deliverTo(hotel).send(new Note("rebook"));
                });
            }
            app.advance(ofSeconds(10));
            app.crash();
            app.advance(ofSeconds(20));
            app.script.failing.clear();
            app.advance(ofSeconds(30));

            assertThat(NAMES)
                    .allSatisfy(
                            name -> assertThat(app.notesOf(name)).containsExactly("book", "cancel " + name, "rebook"));
            assertThat(app.deadLetters()).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE_NODE", "SHARED_JOURNAL"})
    void aStashedCompensationIsStillNeverGivenUp(Storage storage) {
        storage.run(app -> {
            app.script.reactions.put("cancel", TellerContext::stash);
            for (var name : NAMES) {
                var hotel = app.teller(name);
                app.script.run(app.teller("trip"), ctx -> ctx.compensate(hotel).send(new Note("cancel")));
            }
            app.advance(ofSeconds(1));
            app.script.reactions.put("cancel", ctx -> {});
            app.script.failing.add("cancel");
            app.crash();
            app.advance(ofSeconds(30));
            app.script.failing.clear();
            app.advance(ofSeconds(30));

            assertThat(NAMES).allSatisfy(name -> assertThat(app.notesOf(name)).endsWith("cancel"));
            assertThat(app.deadLetters()).isEmpty();
        });
    }

    @Test
    void neitherAnExcludedExceptionNorARefusalByAGatewayEndsACompensation() {
        Deployment.onOneNode((simulation, app) -> {
            var aborting = app.provider("aborting");
            var refusing = app.provider("refusing");
            app.script.run(app.teller("trip"), ctx -> {
                ctx.compensate(aborting).send(new Provider.Aborting("refund"));
                ctx.compensate(refusing).send(new Provider.Refusing("release"));
            });
            app.advance(ofMinutes(5));

            assertThat(app.deadLetters()).isEmpty();
            assertThat(simulation.system().inspector().stuckEffects()).hasSize(2);
        });
    }

    @Test
    void theReplyToACompensationIsRetriedWithoutRepeatingIt() {
        Deployment.onOneNode((simulation, app) -> {
            var bank = app.provider("bank");
            app.script.failing.add("re: refund");
            app.script.run(app.teller("trip"), ctx -> ctx.compensate(bank).send(new Provider.Blocking("refund")));
            app.advance(ofMinutes(5));
            app.script.failing.clear();
            app.advance(ofSeconds(30));

            assertThat(app.notesOf("trip")).containsExactly("re: refund");
            assertThat(app.script.calls).containsExactly("refund");
        });
    }

    @Test
    void anOperatorCanDropACompensation() {
        Deployment.onOneNode((simulation, app) -> {
            var hotel = app.teller("hotel");
            app.script.failing.add("cancel");
            app.script.run(app.teller("trip"), ctx -> {
                ctx.compensate(hotel).send(new Note("cancel"));
                ctx.deliverTo(hotel).send(new Note("next"));
            });
            app.advance(ofMinutes(1));

            var operations = simulation.system().inspector().operations();
            var _ = operations.repair(RepairAction.DROP, EffectFilter.all().withStatus(EffectReport.Status.FAILING));
            app.advance(ofMinutes(1));

            assertThat(app.notesOf("hotel")).containsExactly("next");
        });
    }
}
