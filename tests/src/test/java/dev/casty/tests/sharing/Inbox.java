package dev.casty.tests.sharing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Registers its lists in a static map while it is constructed, and adds to them only through that map. */
@Actor
@Durable
@Keyed("inbox")
final class Inbox {
    record Letter(String text, List<String> labels) {}

    record Receive(String text, boolean isRefused) {}

    record Read() {}

    private static final Map<String, List<Letter>> REGISTRY = new ConcurrentHashMap<>();

    List<Letter> letters = new ArrayList<>();

    /** A field of this type has no wrapper. */
    ArrayList<Letter> copies = new ArrayList<>();

    Inbox(String owner) {
        REGISTRY.put("letters", letters);
        REGISTRY.put("copies", copies);
    }

    @On
    void receive(Receive order, InboxContext ctx) {
        REGISTRY.get("letters").add(new Letter(order.text(), List.of("unread".repeat(100))));
        REGISTRY.get("copies").add(new Letter(order.text(), List.of()));
        if (order.isRefused()) {
            ctx.refuse(new IllegalStateException("refused"));
        }
    }

    @On
    List<String> read(Read query) {
        return Stream.concat(letters.stream(), copies.stream())
                .map(Letter::text)
                .toList();
    }
}
