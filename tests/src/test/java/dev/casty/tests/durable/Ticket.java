package dev.casty.tests.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.UUID;

/** A durable actor whose field has a different initial value in every instance. */
@Actor
@Durable
class Ticket {
    record Use() {}

    String number = UUID.randomUUID().toString();
    int uses;

    @On
    String use(Use message) {
        uses++;
        return number;
    }
}
