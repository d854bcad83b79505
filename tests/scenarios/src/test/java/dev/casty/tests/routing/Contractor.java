package dev.casty.tests.routing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Sends reports, replies, says goodbye in its next turn, and stops. */
@Actor
final class Contractor {
    record Work(ForemanRef foreman, int reports) {}

    record Quit(ForemanRef foreman) {}

    @On
    String work(Work work, ContractorContext ctx) {
        for (int i = 0; i < work.reports(); i++) {
            work.foreman().send(new Foreman.Note("report " + i));
        }
        ctx.self().send(new Quit(work.foreman()));
        return "reply";
    }

    @On
    void quit(Quit quit, ContractorContext ctx) {
        quit.foreman().send(new Foreman.Note("goodbye"));
        ctx.stop();
    }
}
