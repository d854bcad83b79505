package dev.casty.tests.durable;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A deterministic durable actor with fields of many types, for the golden files. */
@Actor
@Durable
class Keepsake {
    enum Mood {
        CALM,
        WILD
    }

    sealed interface Shape {
        record Circle(double radius) implements Shape {}

        record Box(int width, int height) implements Shape {}
    }

    record Item(String name, long grams) {}

    record Fill() {}

    record Edit(int round) {}

    record Wrap(int layers) {}

    record Unwrap() {}

    record Show() {}

    int count;
    String text = "at first";
    BigDecimal price = new BigDecimal("12.50");
    Instant since = Instant.EPOCH;
    Duration age = Duration.ofHours(1);
    Optional<String> note = Optional.empty();
    Shape shape = new Shape.Circle(0.5);
    EnumSet<Mood> moods = EnumSet.noneOf(Mood.class);
    Map<String, Item> items = new TreeMap<>();
    List<Integer> numbers = new ArrayList<>();
    Set<Long> seen = new TreeSet<>();
    Deque<String> queue = new ArrayDeque<>();
    final List<int[]> pairs = new ArrayList<>();

    @On
    void fill(Fill message) {
        count = 300;
        text = "gr\u00fc\u00df dich";
        note = Optional.of("fragile");
        shape = new Shape.Box(3, -4);
        moods.add(Mood.WILD);
        items.put("cup", new Item("cup", 250));
        pairs.add(new int[] {1, -70_000});
    }

    @On
    void edit(Edit message) {
        items.put("pot " + message.round, new Item("pot", 900L << message.round));
        items.remove("pot " + (message.round - 2));
        numbers.add(message.round);
        seen.add((long) message.round);
        queue.addFirst("round " + message.round);
    }

    @On
    void wrap(Wrap message, KeepsakeContext ctx) {
        ctx.become(new Wrapped(message.layers));
    }

    @On
    void unwrap(Unwrap message) {}

    @On
    String show(Show message) {
        return String.join(
                "; ",
                count + " " + text + " " + price + " " + since + " " + age + " " + note + " " + shape + " " + moods,
                items.toString(),
                numbers + " " + seen + " " + queue,
                pairs.stream().map(each -> each[0] + "/" + each[1]).toList().toString());
    }

    /** A behavior that can be stacked on itself. */
    static final class Wrapped implements Behavior {
        final int layers;

        Wrapped(int layers) {
            this.layers = layers;
        }

        @On
        void wrap(Wrap message, KeepsakeContext ctx) {
            ctx.become(new Wrapped(message.layers));
        }

        @On
        void unwrap(Unwrap message, KeepsakeContext ctx) {
            ctx.unbecome();
        }

        @On
        String show(Show message) {
            return "in paper " + layers;
        }
    }
}
