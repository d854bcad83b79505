package dev.casty.tests.routing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** Records the order in which it hears from a {@link Contractor}. */
@Actor
@Durable
@Keyed("foreman")
final class Foreman {
    record Assign(ContractorRef contractor, int reports) {}

    record Watch(ContractorRef contractor) {}

    record Note(String text) {}

    record Notes() {}

    List<String> notes = new ArrayList<>();

    Foreman(int number) {}

    @On
    void assign(Assign order, ForemanContext ctx) {
        ctx.watch(order.contractor(), new Note("stopped"));
        ctx.pipeToSelf(
                order.contractor().askAsync(new Contractor.Work(ctx.self(), order.reports())),
                (self, reply) -> notes.add(reply),
                (self, failure) -> notes.add(failure.toString()));
    }

    @On
    void watch(Watch order, ForemanContext ctx) {
        ctx.watch(order.contractor(), new Note("stopped"));
    }

    @On
    void note(Note note) {
        notes.add(note.text());
    }

    @On
    List<String> notes(Notes query) {
        return List.copyOf(notes);
    }
}
