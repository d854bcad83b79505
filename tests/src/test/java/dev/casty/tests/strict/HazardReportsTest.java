package dev.casty.tests.strict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.RequestRetention;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.depth.CapturedLog;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Code that may lose or repeat a change, but can't be rejected, is reported. */
class HazardReportsTest {
    private static final int RETAINED_IDS = 10;

    record Change(long euros) {}

    record PayOut() {}

    @Actor(refusals = IllegalArgumentException.class)
    @Durable
    @Keyed("hazard_fund")
    @Prefix("HazardFund")
    @RequestRetention(count = RETAINED_IDS)
    static final class Fund {
        long euros = 100;

        Fund(int number) {}

        @On
        long change(Change change) {
            if (euros + change.euros() < 0) {
                throw new IllegalArgumentException("overdrawn");
            }
            euros += change.euros();
            return euros;
        }

        @On
        CompletionStage<Long> payOut(PayOut order, HazardFundContext ctx) {
            euros -= 10;
            return HazardFundRef.of(ctx, 2).askAsync(new Change(-500));
        }
    }

    @Saga
    @Keyed("hazard_deal")
    @Prefix("HazardDeal")
    abstract static class Deal {
        Deal(int number) {}

        @Start
        void place(PayOut order) {}

        @Step
        void pay(HazardDealContext ctx, StepId id) {
            var fund = HazardFundRef.of(ctx, 1);
            fund.once(id + "/price").ask(new Change(-10));
            fund.once(id + "/fee").ask(new Change(-1));
            throw new StepRefusedException("declined");
        }
    }

    @Test
    void aRefusedStepThatHasChangedAnActorTwiceIsReportedAndDoesNotWait() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var deal = HazardDealRef.of(sim.system(), 1);
            deal.ask(new PayOut());
            sim.advance(Duration.ofMinutes(3));

            assertThat(deal.ask(new GetStatus()).phase()).isEqualTo(SagaStatus.Phase.UNDONE);
            assertThat(sim.system().health().ready()).isTrue();
            assertThat(sim.system().health().reasons())
                    .filteredOn(each -> each.text().contains("undo its refused step"))
                    .hasSize(1);
        });
    }

    @Test
    void aStageThatFailsAfterItsHandlersChangeIsReported() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var fund = HazardFundRef.of(sim.system(), 1);
            fund.send(new PayOut());
            sim.advance(Duration.ofSeconds(1));

            assertThat(fund.ask(new Change(0))).isEqualTo(90);
            assertThat(sim.system().health().toString()).contains("the handler's change stays");
        });
    }

    @Test
    void aRequestIdThatIsEvictedBeforeItsTimeIsLogged() {
        try (var log = new CapturedLog()) {
            Simulation.run(
                    1,
                    new MemoryJournal(),
                    sim -> IntStream.rangeClosed(0, RETAINED_IDS + 1)
                            .forEach(id -> HazardFundRef.of(sim.system(), 1)
                                    .once("id " + id)
                                    .ask(new Change(1))));

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("before their retention time has passed"))
                    .singleElement()
                    .asString()
                    .startsWith("WARN")
                    .contains("@RequestRetention");
        }
    }
}
