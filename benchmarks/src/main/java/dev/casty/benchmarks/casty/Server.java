package dev.casty.benchmarks.casty;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** An actor that replies to a number with its successor. */
@Actor
final class Server {
    record Next(long number) {}

    @On
    long next(Next question) {
        return question.number + 1;
    }
}
