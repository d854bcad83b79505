package shop;

import dev.casty.ReplyTo;
import dev.casty.annotation.*;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The durable receiver of calls. */
@Actor
@Durable
@Keyed("agency")
@RequestRetention(time = "1500000h")
public final class Agency {
    /** {@code DOWN} is {@code NOW}, except that it failed while the data was written. */
    public enum Reply {
        NOW,
        LATER,
        REFUSAL,
        DOWN
    }

    public record Book(int number, Reply reply) {}

    /** Sends the reply that a booking with {@code LATER} is waiting for. */
    public record Confirm(int number) {}

    public record Read() {}

    List<Integer> booked = new ArrayList<>();
    Map<Integer, ReplyTo<String>> waiting = new HashMap<>();

    Agency(String name, @Provided World world) {}

    @On
    void book(Book order, ReplyTo<String> replyTo) {
        booked.add(order.number());
        switch (order.reply()) {
            case NOW, DOWN -> replyTo.send("ticket " + order.number());
            case LATER -> waiting.put(order.number(), replyTo);
            case REFUSAL -> replyTo.fail(new IllegalStateException("sold out"));
        }
    }

    @On
    void confirm(Confirm order) {
        waiting.remove(order.number()).send("ticket " + order.number());
    }

    @On
    List<Integer> read(Read query) {
        return List.copyOf(booked);
    }
}
