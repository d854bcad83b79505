package dev.casty.tests.bookkeeping;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** A receiver that is not durable. */
@Actor
final class Till {
    @On
    void credit(Saver.Credit credit) {}
}
