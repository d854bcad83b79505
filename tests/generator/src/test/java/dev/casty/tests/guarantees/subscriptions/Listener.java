package dev.casty.tests.guarantees.subscriptions;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Provided;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.tests.guarantees.execution.InjectedFailure;
import dev.casty.tests.guarantees.execution.World;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.topic.Subscribes;
import dev.casty.topic.SubscriptionEnded;
import java.util.ArrayList;
import java.util.List;

/** Stores the events of one {@link Topic} with its position. Some events are slow, and some fail at first. */
@Actor
@Durable
@Keyed(value = Program.SHOP + "listener", idle = "3s")
@Subscribes(Topic.class)
public final class Listener {
    private static final int EVENTS_PER_PAUSE = 3;
    private static final int EVENTS_PER_FAILURE = 7;
    private static final int PAUSE_MILLIS = 5;

    /** Activates the listener, and restarts it if it fails. */
    public record Poke(boolean fails) {}

    public record Read() {}

    private final int key;
    private final World world;

    EventPosition position = EventPosition.START;
    List<Integer> events = new ArrayList<>();
    List<String> endings = new ArrayList<>();

    Listener(int key, @Provided World world) {
        this.key = key;
        this.world = world;
    }

    /** Returns the key of the topic that a listener subscribes to. */
    public static int topicOf(int listener) {
        return listener % Program.TOPICS;
    }

    @OnStart
    void start(ListenerContext ctx) {
        if (endings.isEmpty()) {
            var _ = ctx.subscribe(TopicRef.of(ctx, topicOf(key)), position);
        }
    }

    @On
    void news(Emitted<Topic.News> news, ListenerContext ctx) {
        int number = news.event().number();
        world.subscribers().onEvent(key, number);
        events.add(number);
        position = news.position();
        if ((number + key) % EVENTS_PER_PAUSE == 0) {
            world.attach(ctx.system());
            world.block(ctx.system(), PAUSE_MILLIS);
        }
        // The ids of effects are positive, so a negative one can't collide with them.
        if ((number + key) % EVENTS_PER_FAILURE == 0 && world.handlerFails(~(number * Program.LISTENERS + key), 1)) {
            throw new InjectedFailure(false);
        }
    }

    @On
    void ended(SubscriptionEnded end) {
        world.subscribers().onEnd(key);
        endings.add(end.cause().orElse("the topic was deleted"));
    }

    @On
    void poke(Poke poke) {
        if (poke.fails()) {
            throw new InjectedFailure(false);
        }
    }

    @On
    Received read(Read query) {
        return new Received(List.copyOf(events), List.copyOf(endings));
    }
}
