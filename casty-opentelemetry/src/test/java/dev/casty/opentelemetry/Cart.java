package dev.casty.opentelemetry;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** An actor with an operation. */
@Actor(methods = true)
final class Cart {
    @On
    void add(String article) {}
}
