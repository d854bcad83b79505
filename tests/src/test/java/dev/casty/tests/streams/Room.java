package dev.casty.tests.streams;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.stream.EventPosition;
import java.util.ArrayList;
import java.util.List;

// region room
@Actor
@Durable
@Keyed("room")
@Emits(Room.Said.class)
final class Room {
    record Say(String text) {}

    record Enter() {}

    record Said(String text) {}

    record Transcript(List<String> lines, EventPosition position) {}

    List<String> lines = new ArrayList<>();

    Room(String name) {}

    @On
    void say(Say order, RoomContext ctx) {
        lines.add(order.text());
        ctx.emit(new Said(order.text()));
    }

    @On
    Transcript enter(Enter query, RoomContext ctx) {
        return new Transcript(List.copyOf(lines), ctx.position());
    }
}
// endregion room
