package dev.casty.tests.guarantees.subscriptions;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.tests.guarantees.program.Program;
import java.util.ArrayList;
import java.util.List;

/** Emits events, and keeps all of them in its state, which therefore shows the committed ones. */
@Actor
@Durable
@Keyed(value = Program.SHOP + "topic", idle = "3s")
@Emits(value = Topic.News.class, keep = Topic.KEEP)
public final class Topic {
    /** Small enough that a subscriber sometimes falls behind. */
    static final int KEEP = 25;

    public record Publish(int first, int count) {}

    public record Read() {}

    public record News(int number) {}

    List<Integer> published = new ArrayList<>();

    Topic(int key) {}

    @On
    void publish(Publish publish, TopicContext ctx) {
        for (int number = publish.first(); number < publish.first() + publish.count(); number++) {
            published.add(number);
            ctx.emit(new News(number));
        }
    }

    @On
    List<Integer> read(Read query) {
        return List.copyOf(published);
    }
}
