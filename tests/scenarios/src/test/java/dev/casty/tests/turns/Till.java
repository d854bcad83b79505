package dev.casty.tests.turns;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import java.util.ArrayList;
import java.util.List;

/** Keeps its money in a behavior, which a callback changes. */
@Actor(refusals = Declined.class)
@Durable
@Keyed("turn_till")
@Prefix("Till")
final class Till {
    enum Change {
        FIELD,
        FINAL_COLLECTION,
        PUSH,
        POP,
        REPLACE_BY_EQUAL
    }

    record Open() {}

    record Deposit() {}

    record Act(Change change, boolean refuses) {}

    record Count() {}

    private final World world;

    Till(String name, @Provided World world) {
        this.world = world;
    }

    @On
    void open(Open order, TillContext ctx) {
        ctx.become(new Shift(100, new ArrayList<>()));
    }

    final class Shift implements Behavior {
        long cents;
        final List<Long> slips;

        Shift(long cents, List<Long> slips) {
            this.cents = cents;
            this.slips = slips;
        }

        @On
        void deposit(Deposit order, TillContext ctx) {
            ctx.pipeToSelf(
                    world.bank,
                    (self, amount) -> {
                        cents += amount;
                        slips.add(amount);
                    },
                    (self, failure) -> {});
        }

        @On
        void act(Act order, TillContext ctx) {
            switch (order.change()) {
                case FIELD -> cents -= 5;
                case FINAL_COLLECTION -> slips.add(-5L);
                case PUSH -> ctx.become(new Shift(0, new ArrayList<>()));
                case POP -> ctx.unbecome();
                case REPLACE_BY_EQUAL -> ctx.replace(new Shift(cents, new ArrayList<>(slips)));
            }
            if (order.refuses()) {
                throw new Declined("no");
            }
        }

        @On
        String count(Count query) {
            return cents + " " + slips;
        }
    }
}
