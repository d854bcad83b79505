package dev.casty.tests.transactions.contention;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** Counts its uses, and deletes itself with the last one. */
@Actor
@Durable
@Keyed("tx_voucher")
final class Voucher {
    static final int MAX_USES = 3;

    record Use() {}

    int uses;

    Voucher(int number) {}

    @On
    int use(Use use, VoucherContext ctx) {
        if (++uses == MAX_USES) {
            ctx.deleteState();
        }
        return uses;
    }
}
