package dev.casty.tests.deliveries;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** Pays at an external bank through the {@link Gateway}. */
@Actor
@Durable
final class Customer {
    record Buy(int amount) {}

    record Receipt(int number, int amount) {}

    record Look() {}

    record Books(int bought, int paid, int outOfOrder) {}

    private final GatewayRef gateway;

    int orders;
    int bought;
    int receipts;
    int paid;
    int outOfOrder;

    Customer(GatewayRef gateway) {
        this.gateway = gateway;
    }

    @On
    void buy(Buy order, CustomerContext ctx) {
        bought += order.amount();
        ctx.deliverTo(gateway).send(new Gateway.Pay(++orders, order.amount()));
    }

    @On
    void receipt(Receipt receipt) {
        outOfOrder += receipt.number() == ++receipts ? 0 : 1;
        paid += receipt.amount();
    }

    @On
    Books look(Look question) {
        return new Books(bought, paid, outOfOrder);
    }
}
