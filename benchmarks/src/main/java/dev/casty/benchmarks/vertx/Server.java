package dev.casty.benchmarks.vertx;

import io.vertx.core.eventbus.Message;

/** A verticle that replies to a number with its successor. */
final class Server extends AddressedVerticle {
    static final String ADDRESS = "server";

    record Next(long number) {}

    Server() {
        super(ADDRESS);
    }

    @Override
    void receive(Message<Object> message) {
        message.reply(((Next) message.body()).number + 1);
    }
}
