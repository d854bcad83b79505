package dev.casty.tests.inspect;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A durable actor that stores its sales. */
@Actor
@Durable
final class Till {
    record Sell(String article, BigDecimal price) {}

    record Note(String text) {}

    Map<String, BigDecimal> sold = new HashMap<>();
    Instant opened = Instant.EPOCH;
    List<String> notes = new ArrayList<>();

    @On
    void sell(Sell sale) {
        sold.put(sale.article(), sale.price());
    }

    @On
    void note(Note note) {
        notes.add(note.text());
    }
}
