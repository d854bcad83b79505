package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.OnStop;
import dev.casty.annotation.Prefix;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A refusal is final and leaves nothing behind, however it is given. */
class RefusalRollbackTest {
    record Change(int cents) {}

    record DebitByHandle() {}

    record DebitByStage() {}

    record DebitLater(Later way) {}

    record Hold(Release way) {}

    record TopUp(Blocks blocks) {}

    record Wait() {}

    record WakeAndRefuse() {}

    record Stashed() {}

    record Unstash() {}

    record DebitByChain() {}

    record PayWithFee() {}

    static final class Empty extends RuntimeException {
        private static final long serialVersionUID = 1;

        Empty(String message) {
            super(message);
        }
    }

    enum Blocks {
        NEVER,
        BEFORE_PIPE,
        AFTER_PIPE
    }

    enum Later {
        REMINDER,
        STASHED_DELIVERY,
        REPLY
    }

    enum Release {
        TIMER,
        RECEIVE_TIMEOUT,
        WATCH,
        CHILD
    }

    @Actor
    @Prefix("Quote")
    static final class Quote {
        @On
        Change quote(Wait request) {
            return new Change(-500);
        }
    }

    @Actor
    @Durable
    @Prefix("Courier")
    static final class Courier {
        boolean hasPaid;

        @OnStart
        void start(CourierContext ctx) {
            if (!hasPaid) {
                hasPaid = true;
                ctx.deliverTo(TinRef.of(ctx, 1)).send(new Change(500));
            }
        }

        @On
        void ping(Wait wait) {}
    }

    /** Pays its coins into a tin when it stops, with one more as a tip. */
    @Actor
    @Durable
    @Prefix("Drawer")
    static final class Drawer {
        record Sell(int coins) {}

        int coins;
        int starts;

        @OnStart
        void start(DrawerContext ctx) {
            starts++;
            ctx.receiveTimeout(Duration.ofMinutes(1), new Unstash());
        }

        @On
        int sell(Sell sale, DrawerContext ctx) {
            coins += sale.coins();
            ctx.receiveTimeout(Duration.ofDays(sale.coins() < 0 ? 1 : 2), new Unstash());
            if (sale.coins() > 100) {
                throw new IllegalStateException("a bug");
            } else if (sale.coins() < 0) {
                ctx.refuse(new IllegalArgumentException("no refunds"));
            }
            return starts;
        }

        @On
        void close(Unstash idle, DrawerContext ctx) {
            ctx.stop();
        }

        @OnStop
        void stop(DrawerContext ctx) {
            TinRef.of(ctx, 1).ask(new Change(coins + 1));
            coins = 0;
        }
    }

    /** Has a worker and two installments, which its start hook sets up. */
    @Actor
    @Durable
    @Prefix("Lender")
    static final class Lender {
        static final AtomicInteger BILLS = new AtomicInteger();

        record Bill() {}

        record Close() {}

        record Due() {}

        record Status() {}

        int installments;

        @OnStart
        void start(LenderContext ctx) {
            ctx.actor("worker", QuoteRef.spec());
            ctx.schedule(Duration.ofDays(30), new Due());
            ctx.schedule(Duration.ofDays(60), new Due());
        }

        @On
        void close(Close close, LenderContext ctx) {
            ctx.children().forEach(ctx::stop);
            ctx.refuse(new IllegalArgumentException("not paid off"));
        }

        @On
        void bill(Bill bill, LenderContext ctx) {
            BILLS.incrementAndGet();
            ctx.schedule(Duration.ofMinutes(1), bill);
            ctx.refuse(new IllegalArgumentException("no funds"));
        }

        @On
        void due(Due due) {
            installments++;
        }

        @On
        List<Integer> status(Status status, LenderContext ctx) {
            return List.of(ctx.children().size(), installments);
        }
    }

    @Actor(refusals = Empty.class)
    @Durable
    @Keyed("tin")
    @Prefix("Tin")
    static final class Tin {
        private static final List<ReplyTo<Integer>> WAITING = new ArrayList<>();

        int cents = 100;

        boolean isOpen;

        Tin(int number) {}

        @On
        int change(Change change, TinContext ctx) {
            ctx.cancelReceiveTimeout();
            cents += change.cents();
            if (cents < 0) {
                ctx.refuse(noFunds());
            }
            return cents;
        }

        @On
        void debit(DebitByHandle debit, ReplyTo<Integer> reply) {
            cents -= 500;
            reply.fail(noFunds());
        }

        @On
        CompletionStage<Integer> debit(DebitByStage debit) {
            cents -= 500;
            return CompletableFuture.failedStage(new Empty("no funds"));
        }

        @On
        CompletionStage<Integer> debit(DebitByChain debit) {
            cents -= 50;
            return CompletableFuture.<Integer>failedStage(new Empty("declined")).thenApply(paid -> paid);
        }

        @On
        void debit(DebitLater debit, TinContext ctx) {
            switch (debit.way()) {
                case REMINDER -> ctx.remind("debit", Duration.ofSeconds(1), new Change(-500));
                case STASHED_DELIVERY -> ctx.deliverTo(ctx.self()).send(new Stashed());
                case REPLY ->
                    ctx.deliverTo(ctx.system().actor("quote", QuoteRef.spec())).send(new Wait());
            }
            ctx.remind("open", Duration.ofSeconds(2), new Unstash());
        }

        @On
        void stashed(Stashed debit, TinContext ctx) {
            if (isOpen) {
                change(new Change(-500), ctx);
            } else {
                ctx.stash();
            }
        }

        @On
        void unstash(Unstash unstash, TinContext ctx) {
            isOpen = true;
            ctx.unstashAll();
        }

        @On
        void hold(Hold hold, TinContext ctx) {
            switch (hold.way()) {
                case TIMER -> ctx.schedule(Duration.ofSeconds(1), new Change(500));
                case RECEIVE_TIMEOUT -> ctx.receiveTimeout(Duration.ofSeconds(1), new Change(500));
                case WATCH -> ctx.watch(ctx.system().actor("quote", QuoteRef.spec()), new Change(500));
                case CHILD -> ctx.actor("courier", CourierRef.spec());
            }
            ctx.refuse(noFunds());
        }

        @On
        void topUp(TopUp topUp, TinContext ctx) {
            var debit = TinRef.of(ctx, 2).askAsync(new Change(-40)).thenApply(left -> left);
            if (topUp.blocks() == Blocks.BEFORE_PIPE) {
                TinRef.of(ctx, 3).ask(new Change(0));
            }
            ctx.pipeToSelf(debit, (self, left) -> self.send(new Change(40)), (self, failure) -> {});
            if (topUp.blocks() == Blocks.AFTER_PIPE) {
                TinRef.of(ctx, 3).ask(new Change(0));
            }
            ctx.refuse(noFunds());
        }

        @On
        void pay(PayWithFee payment, TinContext ctx) {
            TinRef.of(ctx, 3).askAsync(new Change(0)).join();
            cents -= 500;
            ctx.pipeToSelf(
                    TinRef.of(ctx, 2).askAsync(new Change(500)),
                    (self, paid) -> {},
                    (self, failure) -> self.send(new Change(500)));
            ctx.refuse(noFunds());
        }

        @On
        void await(Wait wait, ReplyTo<Integer> reply) {
            WAITING.add(reply);
        }

        @On
        void wakeAndRefuse(WakeAndRefuse wake, TinContext ctx) {
            WAITING.getLast().send(++cents);
            ctx.refuse(noFunds());
        }

        private static RuntimeException noFunds() {
            return new IllegalArgumentException("no funds");
        }
    }

    private final Simulation sim = Simulation.seeded(1, new MemoryJournal());
    private final TinRef tin = TinRef.of(sim.system(), 1);

    @AfterEach
    void close() {
        sim.close();
    }

    @ParameterizedTest
    @EnumSource
    void aRefusedEffectDoesNotRunOnceItCould(Later way) {
        tin.ask(new DebitLater(way));
        sim.advance(Duration.ofMinutes(1));
        tin.ask(new Change(500));

        assertThat(settled(1)).isEqualTo(600);
    }

    @ParameterizedTest
    @EnumSource
    void aRefusedHoldIsNotReleased(Release way) {
        assertThatThrownBy(() -> tin.ask(new Hold(way))).hasRootCauseMessage("no funds");
        sim.system().stop(sim.actor("quote", QuoteRef.spec()));

        assertThat(settled(1)).isEqualTo(100);
    }

    @Test
    void aFailureThroughTheHandlersOwnHandleOrStageRollsBack() {
        assertThatThrownBy(() -> tin.ask(new DebitByHandle())).hasRootCauseMessage("no funds");
        assertThatThrownBy(() -> tin.once("a").ask(new DebitByHandle())).hasRootCauseMessage("no funds");
        assertThatThrownBy(() -> tin.once("a").ask(new DebitByHandle())).hasRootCauseMessage("no funds");
        assertThatThrownBy(() -> tin.ask(new DebitByStage())).isInstanceOf(Empty.class);
        tin.send(new DebitByHandle());
        tin.send(new DebitByStage());

        assertThat(settled(1)).isEqualTo(100);
    }

    @ParameterizedTest
    @EnumSource
    void aCallbackRunsIfAndOnlyIfItsAskWasSent(Blocks blocks) {
        assertThatThrownBy(() -> tin.ask(new TopUp(blocks))).hasRootCauseMessage("no funds");

        assertThat(List.of(settled(1), settled(2)))
                .isEqualTo(blocks != Blocks.NEVER ? List.of(140, 60) : List.of(100, 100));
    }

    @Test
    void aOnceRequestWhoseStageHasFailedIsRolledBack() {
        assertThatThrownBy(() -> tin.once("a").ask(new DebitByChain())).isInstanceOf(Empty.class);

        assertThat(settled(1)).isEqualTo(100);
    }

    @Test
    void aRefundDoesNotFollowAnAskThatWasNeverSent() {
        assertThatThrownBy(() -> tin.ask(new PayWithFee())).hasRootCauseMessage("no funds");

        assertThat(List.of(settled(1), settled(2))).containsExactly(100, 100);
    }

    @Test
    void aRefusedJobKeepsItsNextRunAndItsInstance() {
        var lender = sim.actor("lender", LenderRef.spec());
        lender.send(new Lender.Bill());
        sim.advance(Duration.ofSeconds(150));

        assertThat(Lender.BILLS.getAndSet(0)).isEqualTo(3);
    }

    @Test
    void aRefusalKeepsTheInstanceAndItsReceiveTimeout() {
        var drawer = sim.actor("drawer", DrawerRef.spec());
        assertThatThrownBy(() -> drawer.ask(new Drawer.Sell(-1))).hasRootCauseMessage("no refunds");
        assertThat(settled(1)).as("the tip of one stop").isEqualTo(101);

        assertThat(sim.actor("drawer", DrawerRef.spec()).ask(new Drawer.Sell(0)))
                .isEqualTo(2);
    }

    @Test
    void aRefusalThatHasStoppedAChildRestartsTheActorWithItsTimers() {
        var lender = sim.actor("lender", LenderRef.spec());
        sim.advance(Duration.ofDays(20));
        assertThatThrownBy(() -> lender.ask(new Lender.Close())).hasRootCauseMessage("not paid off");

        sim.advance(Duration.ofDays(11));
        assertThat(lender.ask(new Lender.Status())).containsExactly(1, 1);
        sim.advance(Duration.ofDays(30));
        assertThat(lender.ask(new Lender.Status())).containsExactly(1, 2);
    }

    @Test
    void aStopHookDoesNotPayOutFieldsThatWereRolledBack() {
        var drawer = sim.actor("drawer", DrawerRef.spec());
        drawer.ask(new Drawer.Sell(10));
        assertThatThrownBy(() -> drawer.ask(new Drawer.Sell(900))).hasRootCauseMessage("a bug");

        assertThat(settled(1)).isEqualTo(111);
    }

    @Test
    void anotherCallerKeepsWaitingIfItsReplyIsRolledBack() {
        var waiting = tin.askAsync(new Wait());

        assertThatThrownBy(() -> tin.ask(new WakeAndRefuse())).hasRootCauseMessage("no funds");
        sim.advance(Duration.ofSeconds(1));

        assertThat(waiting).isNotDone();
        Tin.WAITING.removeLast().send(7);
        assertThat(sim.await(waiting)).isEqualTo(7);
    }

    private int settled(int number) {
        sim.advance(Duration.ofHours(1));
        return TinRef.of(sim.system(), number).ask(new Change(0));
    }
}
