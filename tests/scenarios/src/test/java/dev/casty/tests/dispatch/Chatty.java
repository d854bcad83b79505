package dev.casty.tests.dispatch;

import dev.casty.annotation.On;

/** An interface with a handler. */
interface Chatty {
    /** Handled by the interface's default method. */
    record Hello(String name) {}

    @On
    default String hello(Hello msg) {
        return "hello " + msg.name();
    }
}
