package dev.casty.tests.readmodels;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Indexed;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.StableName;
import dev.casty.annotation.View;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;

/** An actor whose row has every supported type, and is set by a message. */
@Actor
@Durable
@Keyed("rm.item")
final class Item {
    enum Size {
        SMALL,
        @StableName("big")
        LARGE
    }

    record Row(
            @Indexed String text,
            @Indexed Integer small,
            @Indexed long large,
            @Indexed Double real,
            @Indexed BigDecimal price,
            @Indexed Instant time,
            @Indexed LocalDate day,
            @Indexed UUID id,
            @Indexed Size size,
            @Indexed Boolean flag,
            String note) {
        static Row of(String text, long large) {
            return new Row(text, null, large, null, null, null, null, null, null, null, null);
        }
    }

    record Put(Row row) {}

    record Get() {}

    record Delete() {}

    Row row;

    Item(String name) {}

    @View
    Optional<Row> row() {
        return Optional.ofNullable(row);
    }

    @On
    void put(Put put) {
        row = put.row();
    }

    @On
    Optional<Row> get(Get get) {
        return row();
    }

    @On
    void delete(Delete delete, ItemContext ctx) {
        ctx.deleteState();
    }
}
