package dev.casty.tests.methods;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A chat room, which notices a member that has stopped. */
@Actor(methods = true)
@Keyed("method-room")
final class Room {
    private final Map<String, MemberRef> members = new LinkedHashMap<>();
    private final List<String> history = new ArrayList<>();

    Room(String topic) {}

    @On
    List<String> join(String name, MemberRef member, RoomContext ctx) {
        members.put(name, member);
        ctx.watch(member, new RoomOp.Leave(name));
        return history();
    }

    @On
    void leave(String name) {
        members.remove(name);
        say("room", name + " has left");
    }

    @On
    void say(String name, String text) {
        var line = name + ": " + text;
        history.add(line);
        members.values().forEach(each -> each.send().hear(line));
    }

    @On
    List<String> history() {
        return List.copyOf(history);
    }
}
