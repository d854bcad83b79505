package dev.casty.tests.rules;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.SystemEvent;
import dev.casty.depth.Slow;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.RepairAction;
import dev.casty.tests.rules.Purse.Pay;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code deliverToExisting} reaches a keyed actor that has a state, and never creates one. */
@Slow
class ExistingReceiverTest {
    /** Enough for some of them to be on another node than their sender. */
    private static final List<String> OWNERS = List.of("ada", "bob", "eve", "joe");

    private static PurseRef purse(Deployment app, String owner) {
        return PurseRef.of(app.nodes().getFirst(), owner);
    }

    private static int pay(Deployment app, String owner, int cents) {
        return purse(app, owner).ask(new Pay(cents), ofMinutes(1));
    }

    private static void payIfExists(Deployment app, String owner, int cents) {
        app.script.run(
                app.teller("shop"),
                ctx -> ctx.deliverToExisting(PurseRef.of(ctx, owner)).send(new Pay(cents)));
    }

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void anActorWithAStateGetsTheMessagesWhetherOrNotItIsInMemory(Storage storage) {
        storage.run(app -> {
            OWNERS.forEach(owner -> pay(app, owner, 100));
            OWNERS.forEach(owner -> payIfExists(app, owner, 20));
            app.advance(ofMinutes(1));
            OWNERS.forEach(owner -> payIfExists(app, owner, 1));
            OWNERS.forEach(owner -> payIfExists(app, owner, 2));
            app.crash();
            app.advance(ofSeconds(30));

            assertThat(OWNERS)
                    .allSatisfy(owner -> assertThat(pay(app, owner, 0)).isEqualTo(123));
            assertThat(app.deadLetters()).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void aMessageToAMissingActorIsKeptUntilAnOperatorResendsIt(Storage storage) {
        storage.run(app -> {
            OWNERS.forEach(owner -> payIfExists(app, owner, 20));
            app.advance(ofSeconds(30));

            assertThat(app.events(SystemEvent.DeadLetter.class))
                    .hasSameSizeAs(OWNERS)
                    .allSatisfy(each -> assertThat(each.reason()).contains("there is no actor"));
            assertThat(app.script.starts).doesNotContainAnyElementsOf(OWNERS);
            assertThat(PurseRef.all(app.nodes().getFirst())).isEmpty();

            pay(app, "ada", 100);
            var operations = app.nodes().getFirst().inspector().operations();
            var _ = operations.repair(RepairAction.RESEND, EffectFilter.all());
            app.advance(ofSeconds(30));

            assertThat(pay(app, "ada", 0)).isEqualTo(120);
            assertThat(PurseRef.all(app.nodes().getFirst())).hasSize(1);
        });
    }

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void aDeletedActorStaysDeletedWithOrWithoutATombstone(Storage storage) {
        storage.run(app -> {
            OWNERS.forEach(owner -> pay(app, owner, 100));
            payIfExists(app, "ada", 1);
            payIfExists(app, "bob", 1);
            app.advance(ofSeconds(1));
            OWNERS.forEach(owner -> purse(app, owner).ask(new Purse.Close(), ofMinutes(1)));

            OWNERS.forEach(owner -> payIfExists(app, owner, 20));
            app.advance(ofSeconds(30));

            assertThat(app.deadLetters()).hasSameSizeAs(OWNERS).containsOnly(new Pay(20));
            assertThat(PurseRef.all(app.nodes().getFirst())).isEmpty();
        });
    }

    @Test
    void aReceiverWithoutAKeyIsRejected() {
        Deployment.onOneNode((simulation, app) -> {
            var named = app.teller("named");

            assertThatThrownBy(() -> app.script.run(app.teller("shop"), ctx -> ctx.deliverToExisting(named)))
                    .hasRootCauseInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("must be a durable keyed actor");
        });
    }
}
