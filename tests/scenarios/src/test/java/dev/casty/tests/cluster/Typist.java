package dev.casty.tests.cluster;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;

/** A durable actor whose messages and replies may fail to serialize. */
@Actor
@Durable
final class Typist {
    /** A reply whose accessor throws for certain texts. */
    record Page(String text) {
        @Override
        public String text() {
            if (text.equals("torn")) {
                throw new IllegalStateException("a torn page");
            }
            if (text.equals("burnt")) {
                throw new AssertionError("a burnt page");
            }
            return text;
        }
    }

    record Write(String text) {}

    record Read(byte[] text) {}

    record Forward(TypistRef to, int bytes) {}

    int pages;

    @On
    Page write(Write message) {
        pages++;
        return new Page(message.text);
    }

    @On
    void read(Read message) {}

    @On
    int forward(Forward message) {
        pages++;
        message.to.send(new Read(new byte[message.bytes]));
        return pages;
    }
}
