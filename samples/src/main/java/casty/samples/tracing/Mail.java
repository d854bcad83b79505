package casty.samples.tracing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Stands in for a mail service, and counts the messages that it would send. */
@Actor
final class Mail {
    record Send(String text) {}

    record GetCount() {}

    private int sent;

    @On
    void send(Send letter) {
        sent++;
    }

    @On
    int count(GetCount question) {
        return sent;
    }
}
