package dev.casty.benchmarks.durable;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** A durable actor with a constant string and a frequently changing counter. */
@Actor
@Durable
final class Document {
    record Write(String text) {}

    record Revise() {}

    record Sum() {}

    int revision;
    String text = "";

    @On
    void write(Write message) {
        text = message.text;
    }

    @On
    long revise(Revise message) {
        revision++;
        return 1;
    }

    /** Returns the number of revisions plus the length of the text. */
    @On
    long sum(Sum message) {
        return (long) revision + text.length();
    }
}
