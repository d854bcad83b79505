package dev.casty.tests.strict;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorContext;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.inspect.RepairAction;
import dev.casty.journal.MemoryJournal;
import dev.casty.runtime.durable.parts.AskNotes;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.saga.GetStatus;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.testkit.Simulation;
import dev.casty.tests.strict.Account.Change;
import dev.casty.tests.strict.Employer.Way;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how long the {@code once} asks of a retried handler are remembered, and when they get a new id. */
class StoredAsksTest {
    private final MemoryJournal journal = new MemoryJournal();

    private static void change(ActorContext<?> ctx, String owner, long euros) {
        AccountRef.of(ctx, owner).once("wage").ask(new Change(euros));
    }

    private static void approve(Deployment on, Way way) {
        EmployerRef.of(on.system(), way == Way.REMINDER ? "shop" : "office").ask(new Employer.Approve(way));
        on.advance(ofSeconds(5));
    }

    private void simulate(BiConsumer<Simulation, Deployment> test) {
        var script = Script.install();
        Simulation.run(1, journal, sim -> {
            sim.provide(Script.class, script);
            test.accept(sim, new Deployment(script, () -> List.of(sim.system()), sim::advance, sim::crash));
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"DELIVERY", "REMINDER", "CALL"})
    void anAskIsRememberedAsLongAsItsEffectIsPending(Way way) {
        simulate((sim, on) -> {
            on.script().isMailDown = true;
            on.script().wage = ctx -> change(ctx, "ada", 100);
            approve(on, way);

            sim.setClock(ofDays(800));
            sim.crash();
            on.script().isMailDown = false;
            on.advance(ofMinutes(20));

            assertThat(on.gainOf("ada")).isEqualTo(100);
        });
    }

    @ParameterizedTest
    @CsvSource({"DELIVERY, false", "DELIVERY, true", "REMINDER, false", "REMINDER, true"})
    void theAskOfADroppedEffectIsForgotten(Way way, boolean isDropped) {
        simulate((sim, on) -> {
            on.script().isMailDown = true;
            on.script().wage = ctx -> change(ctx, "ada", 100);
            approve(on, way);

            if (isDropped) {
                on.repair(Status.FAILING, way == Way.REMINDER ? RepairAction.CANCEL : RepairAction.DROP);
            }
            on.advance(ofMinutes(70));
        });

        try (var open = journal.open()) {
            assertThat(AskNotes.in(StateParts.read(open.read("/employer-shop").entries())))
                    .hasSize(isDropped ? 0 : 1);
        }
    }

    @Test
    void anOperatorsRetryOfAStepRenewsOnlyTheRefusedAsk() {
        Deployment.everywhere(on -> {
            on.script().step = (ctx, id) -> List.of("ada", "closed").forEach(each -> change(ctx, each, 100));
            var sale = SaleRef.of(on.system(), "1");
            sale.ask(new Sale.Buy());
            sale.send(new Sale.Confirm());
            on.advance(ofSeconds(5));
            assertThat(sale.ask(new GetStatus()).needsOperator()).isTrue();

            on.script().isClosedAccountOpen = true;
            sale.ask(Resolve.retry("pay"));
            on.advance(ofSeconds(5));

            assertThat(sale.ask(new GetStatus()).phase()).isEqualTo(Phase.COMPLETED);
            assertThat(List.of("ada", "closed")).extracting(on::gainOf).containsOnly(100L);
            assertThat(on.hazards()).isEmpty();
        });
    }

    @Test
    void anAskThatMayHaveReachedAServiceBeforeItsRefusalKeepsItsId() {
        Deployment.alone(on -> {
            var keys = new HashSet<String>();
            on.script().areResponsesLost = true;
            on.script().errand = ctx -> on.script().charge("bob");
            on.script().payroll = ctx -> {
                keys.add(ctx.requestId().orElseThrow());
                ClerkRef.of(ctx, "cy").ask(new Clerk.Run());
            };
            on.script().wage = ctx -> PayrollRef.of(ctx, "shop").once("wage").ask(new Payroll.Pay());
            approve(on, Way.DELIVERY);
            on.script().isCardDeclined = true;
            on.advance(ofSeconds(30));

            assertThat(on.repair(Status.DEAD_LETTER, RepairAction.RESEND)).isOne();

            assertThat(keys).containsExactly("wage");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"DELIVERY", "REMINDER"})
    void aResendOrARetryRenewsTheRefusedAskOfAHandler(Way way) {
        Deployment.alone(on -> {
            on.script().wage = ctx -> {
                try {
                    change(ctx, "closed", 100);
                } catch (IllegalArgumentException e) {
                    throw way == Way.DELIVERY ? e : new IllegalStateException("try again later", e);
                }
            };
            approve(on, way);
            on.script().isClosedAccountOpen = true;
            on.advance(ofMinutes(2));
            assertThat(on.gainOf("closed")).as("before the operator acts").isZero();

            on.repair(Status.DEAD_LETTER, RepairAction.RESEND);
            on.repair(Status.FAILING, RepairAction.RETRY);

            assertThat(on.gainOf("closed")).isEqualTo(100);
        });
    }
}
