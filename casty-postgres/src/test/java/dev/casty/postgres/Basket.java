package dev.casty.postgres;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** A durable actor with fields of all common types, and a second behavior for when it is closed. */
@Actor
@Durable
final class Basket {
    enum Color {
        RED,
        GREEN
    }

    sealed interface Shape {
        record Circle(double radius) implements Shape {}

        record Polygon(List<Integer> corners) implements Shape {}
    }

    record Fill(int seed) {}

    /** Like {@link Fill}, but the handler then fails. */
    record FillAndFail(int seed) {}

    record Read() {}

    record Close() {}

    record Reopen() {}

    long number;
    double ratio;
    String text = "";
    String nothing = "something";
    byte[] bytes = {};
    Color color = Color.RED;
    UUID id = new UUID(0, 0);
    BigDecimal price = BigDecimal.ZERO;
    Instant at = Instant.EPOCH;
    LocalDate day = LocalDate.EPOCH;
    Duration span = Duration.ZERO;
    Optional<String> maybe = Optional.empty();
    final List<Shape> shapes = new ArrayList<>();
    Map<String, List<Integer>> index = new HashMap<>();
    final TreeMap<String, Integer> sorted = new TreeMap<>();
    Set<String> ordered = new LinkedHashSet<>();
    final Map<Color, Long> counts = new EnumMap<>(Color.class);
    Deque<String> queue = new ArrayDeque<>();

    @On
    void fill(Fill order) {
        int seed = order.seed();
        number = Long.MAX_VALUE - seed;
        ratio = Double.MIN_VALUE;
        text = "na\u00efve \ud83d\ude00 " + "x".repeat(300);
        nothing = null;
        bytes = new byte[] {1, -2, (byte) seed};
        color = Color.GREEN;
        id = new UUID(seed, -seed);
        price = new BigDecimal("12345678901234567890.12");
        at = Instant.ofEpochSecond(1_800_000_000L, 123_456_789);
        day = LocalDate.of(2026, 11, 22);
        span = Duration.ofNanos(Long.MAX_VALUE / 2);
        maybe = Optional.of("here");
        shapes.add(new Shape.Circle(seed));
        shapes.add(new Shape.Polygon(List.of(seed, 1)));
        index.put("a" + seed, List.of(seed, seed));
        sorted.put("z" + seed, 1);
        ordered.add("second");
        ordered.add("first");
        counts.merge(Color.GREEN, 5L, Long::sum);
        queue.add("head" + seed);
    }

    @On
    void fillAndFail(FillAndFail order) {
        fill(new Fill(order.seed()));
        throw new IllegalStateException("out of " + order.seed());
    }

    /** Returns the state as one string, which is easy to compare and serialize. */
    @On
    String read(Read question) {
        return String.join(
                "|",
                List.of(
                        number + " " + ratio + " " + text + " " + nothing,
                        List.of(bytes.length, bytes.length == 0 ? 0 : bytes[bytes.length - 1], color, id) + "",
                        List.of(price, at, day, span, maybe, shapes) + "",
                        List.of(new TreeMap<>(index), sorted, ordered, counts, List.copyOf(queue)) + ""));
    }

    @On
    void close(Close order, BasketContext ctx) {
        ctx.become(new Closed());
    }

    @On
    void reopen(Reopen order) {}

    /** Ignores further changes. */
    final class Closed implements Behavior {
        @On
        void fill(Fill order) {}

        @On
        void fillAndFail(FillAndFail order) {}

        @On
        String read(Read question) {
            return "closed";
        }

        @On
        void close(Close order) {}

        @On
        void reopen(Reopen order, BasketContext ctx) {
            ctx.unbecome();
        }
    }
}
