package dev.casty.tests.erasure;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Sensitive;
import dev.casty.annotation.View;
import org.jspecify.annotations.Nullable;

/** Logs events with personal data and an amount. */
@Actor
@Durable
@Keyed("erasure.donor")
@Emits(Donor.Donated.class)
@EventLog
final class Donor {
    record Donated(@Sensitive @Nullable String name, long cents) {}

    record Donate(String name, int times) {}

    record Forget(boolean erases) {}

    record Row(String name) {}

    String name = "";

    Donor(String id) {}

    @View
    Row row() {
        return new Row(name);
    }

    @On
    void donate(Donate donate, DonorContext ctx) {
        name = donate.name();
        for (int i = 0; i < donate.times(); i++) {
            ctx.emit(new Donated(name, 5));
        }
    }

    @On
    void forget(Forget forget, DonorContext ctx) {
        if (forget.erases()) {
            ctx.erase();
        }
        ctx.deleteState();
    }
}
