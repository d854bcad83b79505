package dev.casty.postgres;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** Replies with all of its signatures, so that each reply shows whether one is missing or repeated. */
@Actor
@Durable
@Keyed("guestbook")
final class Guestbook {
    record Sign(int signature) {}

    record Read() {}

    record Host() {}

    List<Integer> signatures = new ArrayList<>();

    Guestbook(int number) {}

    @On
    List<Integer> sign(Sign order) {
        signatures.add(order.signature());
        return List.copyOf(signatures);
    }

    @On
    List<Integer> read(Read query) {
        return List.copyOf(signatures);
    }

    @On
    String host(Host query, GuestbookContext ctx) {
        return ctx.system().name();
    }
}
