package dev.casty.benchmarks.remote;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** An actor that replies to questions and counts one-way notes. */
@Actor
final class Clerk {
    record Question(long number) {}

    record Note(long number, String text) {}

    record Count() {}

    private long notes;

    @On
    long question(Question message) {
        return message.number;
    }

    @On
    void note(Note message) {
        notes++;
    }

    @On
    long count(Count message) {
        return notes;
    }
}
