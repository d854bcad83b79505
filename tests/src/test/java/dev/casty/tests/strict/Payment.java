package dev.casty.tests.strict;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

/** A durable actor with a service. Only a voucher changes one of its fields. */
@Actor(refusals = IllegalArgumentException.class)
@Durable
@Keyed("payment")
final class Payment {
    record Charge() {}

    record Refund() {}

    record RefundIfRecorded() {}

    record Voucher() {}

    record GetVouchers() {}

    private final String customer;
    private final Script cards;
    int vouchers;

    Payment(String customer, @Provided Script cards) {
        this.customer = customer;
        this.cards = cards;
    }

    @On
    void charge(Charge order) {
        cards.charge(customer);
    }

    @On
    void refund(Refund order, PaymentContext ctx) {
        cards.charges.remove(customer);
        cards.afterRefund.accept(ctx);
    }

    @On
    void refundIfRecorded(RefundIfRecorded order) {
        if (hasRecord()) {
            cards.charges.remove(customer);
        }
    }

    private boolean hasRecord() {
        return vouchers > 0;
    }

    @On
    void voucher(Voucher order) {
        vouchers++;
    }

    @On
    int vouchers(GetVouchers query) {
        return vouchers;
    }
}
