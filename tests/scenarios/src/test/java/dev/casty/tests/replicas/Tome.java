package dev.casty.tests.replicas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** Holds one string as a constructor argument and another as state. */
@Actor
@Durable
final class Tome {
    record Write(String text) {}

    record Length() {}

    final String preface;
    String text = "";

    Tome(String preface) {
        this.preface = preface;
    }

    @On
    void write(Write message) {
        text = message.text();
    }

    @On
    int length(Length question) {
        return preface.length() + text.length();
    }
}
