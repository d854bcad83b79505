package dev.casty.tests.streams;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Ignores;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

// region popularity
@Actor
@Durable
@Keyed("popularity")
@Ignores(Cart.Abandoned.class)
final class Popularity {
    record Pieces() {}

    private final Warehouse warehouse;

    int pieces;

    Popularity(String article, @Provided Warehouse warehouse) {
        this.warehouse = warehouse;
    }

    @On
    void added(Cart.Added event) {
        pieces += event.pieces();
        warehouse.checkAvailable();
    }

    @On
    int pieces(Pieces query) {
        return pieces;
    }
}
// endregion popularity
