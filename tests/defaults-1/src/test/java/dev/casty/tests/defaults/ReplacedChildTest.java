package dev.casty.tests.defaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.depth.CapturedLog;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import org.junit.jupiter.api.Test;

/** A new child starts at once, so the one whose name it takes has stopped by the time of a refusal. */
class ReplacedChildTest {
    record Replace() {}

    record GetShift() {}

    static final class Denied extends RuntimeException {
        private static final long serialVersionUID = 1;

        Denied(String message) {
            super(message);
        }
    }

    @Actor
    @Prefix("Cashier")
    static final class Cashier {
        private final int shift;

        Cashier(int shift) {
            this.shift = shift;
        }

        @On
        int shift(GetShift query) {
            return shift;
        }
    }

    @Actor(refusals = Denied.class)
    @Durable
    @Prefix("Branch")
    static final class Branch {
        int shift;

        @OnStart
        void start(BranchContext ctx) {
            ctx.actor("cashier", CashierRef.spec(shift));
        }

        @On
        void replace(Replace order, BranchContext ctx) {
            ctx.children().forEach(ctx::stop);
            shift++;
            start(ctx);
            throw new Denied("too early");
        }

        @On
        int shift(GetShift query, BranchContext ctx) {
            return ((CashierRef) ctx.children().getFirst()).ask(query);
        }
    }

    @Test
    void aRefusalRestartsTheParentSoThatItsStartHookBringsTheChildBack() {
        try (var log = new CapturedLog()) {
            Simulation.run(1, new MemoryJournal(), simulation -> {
                var branch = simulation.actor("branch", BranchRef.spec());

                assertThatThrownBy(() -> branch.ask(new Replace())).isInstanceOf(Denied.class);

                assertThat(branch.ask(new GetShift())).isZero();
                simulation.runUntilIdle();
                assertThat(log.lines()).anyMatch(line -> line.contains("needs a new instance after a rollback"));
            });
        }
    }
}
