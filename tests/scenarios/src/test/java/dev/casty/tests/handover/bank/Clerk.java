package dev.casty.tests.handover.bank;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** Asks an account from its handler, after enough work for the lease to move meanwhile. */
@Actor
@Durable
@Keyed("handover_clerk")
final class Clerk {
    int reads;

    Clerk(String name) {}

    @On
    int read(Request request, ClerkContext ctx) throws InterruptedException {
        reads++;
        Thread.sleep(20);
        return AccountRef.of(ctx, request.target()).ask(new Account.CountEntries());
    }
}
