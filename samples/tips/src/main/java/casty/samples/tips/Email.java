package casty.samples.tips;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

// region email
@Actor(refusals = Refused.class)
@Durable
@Keyed("email")
final class Email {
    /** Passes the address from one owner to the next. An empty id means no owner. */
    record Pass(String from, String to) {}

    record GetOwner() {}

    String owner = "";

    Email(String hash) {}

    @On
    String owner(GetOwner query) {
        if (owner.isEmpty()) {
            throw new Refused("no user has this address");
        }
        return owner;
    }

    @On
    void pass(Pass pass, EmailContext ctx) {
        if (!owner.equals(pass.from())) {
            throw new Refused("this address is taken");
        }
        owner = pass.to();
        if (owner.isEmpty()) {
            ctx.deleteState();
        }
    }
}
// endregion email
