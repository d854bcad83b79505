package dev.casty.tests.streams;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.stream.EventPosition;
import java.util.List;

/** Emits whatever it is sent. */
@Actor
@Durable
@Keyed(value = "topic", idle = "2s")
@Emits(value = String.class, keep = Topic.KEEP)
final class Topic {
    static final int KEEP = 50;

    record Publish(List<String> texts) {
        Publish(String... texts) {
            this(List.of(texts));
        }
    }

    record PublishAndFail(String text) {}

    record PublishAndDelete(List<String> texts) {}

    record Position() {}

    Topic(String name) {}

    @On
    EventPosition publish(Publish order, TopicContext ctx) {
        order.texts().forEach(ctx::emit);
        return ctx.position();
    }

    @On
    void fail(PublishAndFail order, TopicContext ctx) {
        ctx.emit(order.text());
        throw new IllegalStateException(ctx.position().text());
    }

    @On
    void delete(PublishAndDelete order, TopicContext ctx) {
        order.texts().forEach(ctx::emit);
        ctx.deleteState();
    }

    @On
    EventPosition position(Position query, TopicContext ctx) {
        return ctx.position();
    }
}
