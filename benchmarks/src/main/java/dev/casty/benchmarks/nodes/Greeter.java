package dev.casty.benchmarks.nodes;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** An actor that replies with the number it receives. */
@Actor
final class Greeter {
    record Greet(int number) {}

    @On
    int greet(Greet message) {
        return message.number;
    }
}
