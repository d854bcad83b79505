package query;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Queryable;
import dev.casty.annotation.Sensitive;

/** The whole state is queryable, except for sensitive fields. */
@Actor
@Durable
@Queryable
final class Cart {
    record Pay(@Sensitive String cardNumber) {}

    boolean paid;

    @Sensitive
    String email = "";

    @On
    void pay(Pay msg) {
        paid = true;
    }
}
