package dev.casty.micrometer;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Replies with the user in its thread-local variable. */
@Actor
final class Doorman {
    record WhoIsThere() {}

    record AskAnother() {}

    static final ThreadLocal<String> USER = new ThreadLocal<>();

    @On
    String who(WhoIsThere msg) {
        var user = USER.get();
        return user == null ? "nobody" : user;
    }

    @On
    String another(AskAnother msg, DoormanContext ctx) {
        return ctx.actor(DoormanRef.spec()).ask(new WhoIsThere());
    }
}
