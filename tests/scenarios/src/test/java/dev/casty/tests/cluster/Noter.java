package dev.casty.tests.cluster;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Sends a range of numbered notes in order, and replies when it is done. */
@Actor
final class Noter {
    record Send(SlowpokeRef to, String from, int first, int notes) {}

    @On
    int send(Send msg) {
        for (int i = msg.first(); i < msg.first() + msg.notes(); i++) {
            msg.to().send(new Slowpoke.Note(msg.from(), i));
        }
        return msg.notes();
    }
}
