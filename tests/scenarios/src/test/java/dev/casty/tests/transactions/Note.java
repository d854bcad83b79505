package dev.casty.tests.transactions;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A participant without a view or an event log, which runs on any storage. */
@Actor
@Durable
@Keyed("tx_note")
final class Note {
    record Append(String text) {}

    String text = "";

    Note(int number) {}

    @On
    String append(Append append) {
        text += append.text();
        return text;
    }
}
