package shop;

import dev.casty.annotation.*;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Has reminders, which can wake it only with its stored constructor arguments. */
@Actor
@Durable
public final class Diary {
    /** Sets a reminder, which fires once if the interval is zero. */
    public record Remind(String name, Instant at, Duration interval, int number) {}

    public record Ring(Sample sample) {}

    /** The reply tells whether the reminder existed at the first request with this {@code when}. */
    public record Cancel(String name, String when) {}

    public record Read() {}

    /** The reply has the fencing token of the last {@link Remind}, and the current one. */
    public record Tokens() {}

    private final String owner;
    private final Optional<Sample.Colour> colour;
    private final World world;
    List<String> rung = new ArrayList<>();
    List<Cancel> cancelled = new ArrayList<>();
    long token;

    public Diary(String owner, Optional<Sample.Colour> colour, @Provided World world) {
        this.owner = owner;
        this.colour = colour;
        this.world = world;
    }

    @On
    void remind(Remind order, DiaryContext ctx) {
        var ring = new Ring(Sample.of(order.number()));
        if (order.interval().isZero()) {
            ctx.remind(order.name(), order.at(), ring);
        } else {
            ctx.remindEvery(order.name(), order.at(), order.interval(), ring);
        }
        token = token(ctx);
    }

    @On
    void ring(Ring ring, DiaryContext ctx) {
        rung.add(ring.sample().checked());
        world.seen.add(
                ctx.self().path() + " " + owner + " " + colour.map(Enum::name).orElse("-") + " " + rung.getLast());
    }

    @On
    boolean cancel(Cancel order, DiaryContext ctx) {
        if (ctx.cancelReminder(order.name())) {
            cancelled.add(order);
        }
        return cancelled.contains(order);
    }

    @On
    List<String> read(Read question) {
        return List.copyOf(rung);
    }

    @On
    List<Long> tokens(Tokens question, DiaryContext ctx) {
        return List.of(token, token(ctx));
    }

    private static long token(DiaryContext ctx) {
        try {
            return ctx.fencingToken();
        } catch (IllegalStateException noOwnerIsAgreedOn) {
            return 0;
        }
    }
}
