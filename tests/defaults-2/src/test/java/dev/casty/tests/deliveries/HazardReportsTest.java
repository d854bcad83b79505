package dev.casty.tests.deliveries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.RequestRetention;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetResult;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.StepId;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that version 2 of the defaults keeps its results, and reports what version 3 would reject or wait for. */
class HazardReportsTest {
    enum Flaw {
        NONE,
        REFUSED_AFTER_ASK,
        CALL_AT_START,
        EXPIRED_RESULT,
        LATE_RETRY
    }

    record Change(long euros) {}

    record PayOut() {}

    record Order(Flaw flaw) {}

    @Actor(refusals = IllegalArgumentException.class)
    @Durable
    @Keyed("hazard_fund")
    @Prefix("HazardFund")
    @RequestRetention(time = "1m")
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

    @Saga(refusals = IllegalArgumentException.class)
    @Keyed("hazard_deal")
    @Prefix("HazardDeal")
    @SuppressWarnings("CASTY-0775")
    abstract static class Deal {
        Flaw flaw = Flaw.NONE;

        Deal(int number) {}

        @Start
        void place(Order order, HazardDealContext ctx) {
            flaw = order.flaw();
            if (flaw == Flaw.CALL_AT_START) {
                ctx.call(HazardFundRef.of(ctx, 1), new Change(-500));
            }
        }

        @Step
        void pay(HazardDealContext ctx, StepId id) {
            if (flaw == Flaw.EXPIRED_RESULT) {
                ctx.call(HazardDealRef.of(ctx, 2), new GetResult());
            } else if (flaw == Flaw.REFUSED_AFTER_ASK || flaw == Flaw.LATE_RETRY) {
                HazardFundRef.of(ctx, 1).once(id.toString()).ask(new Change(-1));
                throw flaw == Flaw.LATE_RETRY
                        ? new IllegalStateException("an outage")
                        : new IllegalArgumentException("declined");
            }
        }

        @Step
        void close() {}

        @OnResult(Fund.class)
        void changed(Change call, Result<Long> result) {}

        @OnResult(Deal.class)
        void ended(GetResult call, Result<SagaStatus> result) {}
    }

    /** The compiler takes a record's method for one that makes only calls. */
    record Debit() {
        void makeAndFail(HazardLoanContext ctx, StepId id) {
            HazardFundRef.of(ctx, 1).once(id.toString()).ask(new Change(-1));
            throw new IllegalStateException("an outage");
        }
    }

    @Saga
    @Keyed("hazard_loan")
    @Prefix("HazardLoan")
    abstract static class Loan {
        Loan(int number) {}

        @Start
        void place(PayOut order) {}

        @Step(undo = "refund", timeout = "10s")
        void pay(HazardLoanContext ctx, StepId id) {
            new Debit().makeAndFail(ctx, id);
        }

        void refund(HazardLoanContext ctx, StepId id) {
            HazardFundRef.of(ctx, 1).once(id.forUndo().toString()).ask(new Change(1));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, declare whether it can be undone",
        "REFUSED_AFTER_ASK, undo its refused step",
        "CALL_AT_START, had gone on to its next step",
        "EXPIRED_RESULT, the missing result of another saga",
        "LATE_RETRY, has forgotten its id"
    })
    void aSagaIsReportedButNeverWaits(Flaw flaw, String report) {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var deal = HazardDealRef.of(sim.system(), 1);
            deal.ask(new Order(flaw));
            sim.advance(Duration.ofMinutes(3));

            assertThat(deal.ask(new GetStatus()).needsOperator()).isFalse();
            assertThat(sim.system().health().ready()).isTrue();
            assertThat(sim.system().health().reasons())
                    .filteredOn(each -> each.text().contains(report))
                    .hasSize(1);
        });
    }

    @Test
    void theAskOfAStepThatTimesOutWithoutAnUndoIsReported() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            HazardLoanRef.of(sim.system(), 1).ask(new PayOut());
            sim.advance(Duration.ofSeconds(20));

            assertThat(HazardFundRef.of(sim.system(), 1).ask(new Change(0))).isEqualTo(99);
            assertThat(sim.system().health().toString()).contains("undo its abandoned step");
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
}
