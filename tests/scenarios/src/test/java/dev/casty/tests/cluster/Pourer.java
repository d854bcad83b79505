package dev.casty.tests.cluster;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Sends a series of large messages. */
@Actor
final class Pourer {
    record Pour(LedgerRef to, int messages, int bytes) {}

    @On
    void pour(Pour msg) {
        for (int i = 0; i < msg.messages(); i++) {
            msg.to().send(new Ledger.Large(new byte[msg.bytes()]));
        }
    }
}
