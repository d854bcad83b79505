package dev.casty.runtime.readmodel.query;

import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.durable.fields.InitialCollections.InstanceFactory;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.spi.StateType;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields that each new instance initializes differently, as with a random number or the time. It compares two
 * instances once for each field. Thread-safe.
 */
final class VaryingInitializers {
    /** Long enough for a clock that counts milliseconds to advance. */
    private static final Duration INTERVAL = Duration.ofMillis(2);

    private final Platform platform;

    /** Two encoded initial values of each field, or none if they are equal. */
    private final Map<Field, List<byte[]>> examples = new ConcurrentHashMap<>();

    private record Field(StateType<?> type, int number) {}

    VaryingInitializers(Platform platform) {
        this.platform = platform;
    }

    /** Returns whether an actor's row varies with the initial value of one of these fields. Overwrites those fields. */
    <A> boolean affectRow(
            StateType<A> type, A actor, List<Integer> fields, InstanceFactory<A> factory, StateEncoder encoder)
            throws Throwable {
        var view = Objects.requireNonNull(type.view(), "view");
        for (int field : fields) {
            Function<byte[], @Nullable List<@Nullable Object>> rowWith = value -> {
                type.read(actor, field, encoder.reader(value));
                return view.values(actor);
            };
            var values = examples(type, field, factory, encoder);
            if (!values.isEmpty()
                    && !Objects.equals(rowWith.apply(values.getFirst()), rowWith.apply(values.getLast()))) {
                return true;
            }
        }
        return false;
    }

    private <A> List<byte[]> examples(StateType<A> type, int field, InstanceFactory<A> factory, StateEncoder encoder)
            throws Throwable {
        var known = examples.get(new Field(type, field));
        if (known == null) {
            var earlier = factory.create();
            pause();
            var later = factory.create();
            try {
                var first = encoder.encode(out -> type.write(earlier, field, out.ofField()));
                var second = encoder.encode(out -> type.write(later, field, out.ofField()));
                known = Arrays.equals(first, second) ? List.of() : List.of(first, second);
            } catch (CodecException e) { // an activation couldn't store the value either
                known = List.of();
            }
            examples.put(new Field(type, field), known);
        }
        return known;
    }

    private void pause() {
        long end = platform.clock().nanoTime() + INTERVAL.toNanos();
        for (long left = INTERVAL.toNanos();
                left > 0 && !Thread.currentThread().isInterrupted();
                left = end - platform.clock().nanoTime()) {
            platform.dispatcher().park(left);
        }
    }
}
