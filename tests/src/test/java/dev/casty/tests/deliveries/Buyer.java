package dev.casty.tests.deliveries;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** Pays for each order with a delivery to the {@link Bank}, and counts the bank's confirmations. */
@Actor
@Durable
final class Buyer {
    record Order(int amount) {}

    /** Like {@link Order}, but the handler then fails. */
    record OrderAndFail(int amount) {}

    record Paid(int number, int amount) {}

    record Look() {}

    record Books(int ordered, int paid, int payments, int outOfOrder) {}

    private final BankRef bank;

    int orders;
    int ordered;
    int paid;
    int payments;
    int outOfOrder;

    Buyer(BankRef bank) {
        this.bank = bank;
    }

    @On
    void order(Order order, BuyerContext ctx) {
        ordered += order.amount();
        ctx.deliverTo(bank).send(new Bank.Charge(++orders, order.amount(), ctx.self()));
    }

    @On
    void orderAndFail(OrderAndFail order, BuyerContext ctx) {
        order(new Order(order.amount()), ctx);
        throw new IllegalStateException("out of " + order);
    }

    @On
    void paid(Paid payment) {
        outOfOrder += payment.number() == payments + 1 ? 0 : 1;
        payments = payment.number();
        paid += payment.amount();
    }

    @On
    Books look(Look question) {
        return new Books(ordered, paid, payments, outOfOrder);
    }
}
