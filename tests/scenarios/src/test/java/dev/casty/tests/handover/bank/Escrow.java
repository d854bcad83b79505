package dev.casty.tests.handover.bank;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** Stashes a payment until it is released. */
@Actor
@Durable
@Keyed("handover_escrow")
final class Escrow {
    record Release() {}

    boolean isReleased;

    Escrow(String id) {}

    @On
    void pay(Request payment, EscrowContext ctx) {
        if (isReleased) {
            ctx.deliverTo(AccountRef.of(ctx, payment.target())).send(new Account.Book(payment.id(), payment.amount()));
        } else {
            ctx.stash();
        }
    }

    @On
    void release(Release order, EscrowContext ctx) {
        isReleased = true;
        ctx.unstashAll();
    }
}
