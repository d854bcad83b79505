package dev.casty.runtime.durable.fields;

import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.fields.InitialCollections.InstanceFactory;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.spi.StateType;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields that each new instance initializes differently, as with a random number or the time. It compares two
 * scratch instances once for each class, which only the computation of view rows may create. Thread-safe.
 */
public final class ScratchInitializers {
    /** Long enough for a clock that counts milliseconds to advance. */
    public static final Duration INTERVAL = Duration.ofMillis(2);

    private final Runnable pause;

    /** For each class, two encoded initial values of each field that varies. */
    private final Map<StateType<?>, Map<Integer, List<byte[]>>> examples = new ConcurrentHashMap<>();

    /** {@code pause} lets the {@link #INTERVAL} pass. */
    public ScratchInitializers(Runnable pause) {
        this.pause = pause;
    }

    /** Returns whether an actor's row varies with the initial value of one of these fields. Overwrites those fields. */
    public <A> boolean affectRow(
            StateType<A> type, A actor, List<Integer> fields, InstanceFactory<A> factory, StateEncoder encoder)
            throws Throwable {
        var view = Objects.requireNonNull(type.view(), "view");
        var varying = examples(type, factory, encoder);
        for (int field : fields) {
            Function<byte[], @Nullable List<@Nullable Object>> rowWith = value -> {
                type.read(actor, field, encoder.reader(value));
                return view.values(actor);
            };
            var values = varying.get(field);
            if (values != null && !Objects.equals(rowWith.apply(values.getFirst()), rowWith.apply(values.getLast()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns examples for each field that varies, by its number. */
    private <A> Map<Integer, List<byte[]>> examples(StateType<A> type, InstanceFactory<A> factory, StateEncoder encoder)
            throws Throwable {
        var known = examples.get(type);
        if (known == null) {
            var earlier = factory.create();
            pause.run();
            var later = factory.create();
            known = new TreeMap<>();
            for (int field = 0; field < type.size(); field++) {
                int number = field;
                try {
                    var values = Stream.of(earlier, later)
                            .map(each -> encoder.encode(out -> type.write(each, number, out.ofField())))
                            .toList();
                    if (!Arrays.equals(values.getFirst(), values.getLast())) {
                        known.put(field, values);
                    }
                } catch (CodecException _) {
                    // An activation couldn't store the value either.
                }
            }
            examples.put(type, known);
        }
        return known;
    }
}
