package dev.casty.tests.methods;

import dev.casty.Behavior;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.time.Duration;

/** An auction, which holds the money of the highest bid. It stashes while it waits for a bidder's purse. */
@Actor(methods = true, refusals = Rejected.class)
@Durable
@Keyed("method-lot")
final class Lot {
    record Status(String leader, long cents, boolean isClosed) {}

    String leader = "";
    String challenger = "";
    long held;

    Lot(String id) {}

    @On
    void open(Duration time, LotContext ctx) {
        ctx.remind("end", time, new LotOp.Close());
    }

    @On
    void bid(String bidder, long cents, LotContext ctx) {
        if (cents <= held) {
            throw new Rejected("bid more than " + held);
        }
        challenger = bidder;
        ctx.call(PurseRef.of(ctx, bidder), new PurseOp.Withdraw(cents));
        ctx.become(new Charging());
    }

    @OnResult(Purse.class)
    void charged(PurseOp.Withdraw call, Result<Long> result, LotContext ctx) {
        if (result instanceof Result.Done<Long>) {
            if (!leader.isEmpty()) {
                ctx.compensate(PurseRef.of(ctx, leader)).deposit(held);
            }
            leader = challenger;
            held = call.cents();
        }
        ctx.unbecome();
        ctx.unstashAll();
    }

    @On
    void close(LotContext ctx) {
        ctx.deliverTo(PurseRef.of(ctx, "seller")).send().deposit(held);
        ctx.become(new Closed());
    }

    @On
    Status status() {
        return new Status(leader, held, false);
    }

    final class Charging implements Behavior {
        @On(LotOp.class)
        void later(LotContext ctx) {
            ctx.stash();
        }
    }

    final class Closed implements Behavior {
        @On
        Status status() {
            return new Status(leader, held, true);
        }

        @On(LotOp.class)
        void tooLate() {
            throw new Rejected("the auction is closed");
        }
    }
}
