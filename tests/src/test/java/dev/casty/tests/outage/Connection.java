package dev.casty.tests.outage;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

/** Can't start while the bank is down. */
@Actor
@Keyed("connection")
final class Connection {
    record Ping() {}

    Connection(int number, @Provided Bank bank) {
        var _ = bank.charge("connection " + number);
    }

    @On
    void ping(Ping ping) {}
}
