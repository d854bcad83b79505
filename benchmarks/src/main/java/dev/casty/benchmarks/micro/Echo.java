package dev.casty.benchmarks.micro;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** An actor that counts notes and replies to a question with the same object, without allocating. */
@Actor
final class Echo {
    record Note() {}

    record Question() {}

    @SuppressWarnings("UnusedVariable") // gives the handler some work
    private long notes;

    @On
    void note(Note message) {
        notes++;
    }

    @On
    Question answer(Question message) {
        return message;
    }
}
