package dev.casty.runtime.durable.fields;

import dev.casty.runtime.classfile.initial.Variability;
import dev.casty.spi.StateType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Learns which initial values vary, from the instances that one system creates anyway. An extra instance would answer that
 * sooner, but a constructor may take a number from a sequence or register its object. Thread-safe.
 */
public final class VaryingInitializers {
    private static final ClassValue<Map<StateType<?>, List<Variability>>> ANALYSES = new ClassValue<>() {
        @Override
        protected Map<StateType<?>, List<Variability>> computeValue(Class<?> actorClass) {
            return new ConcurrentHashMap<>(2);
        }
    };

    private final Map<StateType<?>, Sample> samples = new ConcurrentHashMap<>();

    /** The result of comparing a field among the instances so far. */
    enum Evidence {
        NONE,
        EQUAL,
        DIFFERENT
    }

    /** The encoded values of the first instance of a class. */
    private static final class Sample {
        final Map<Integer, byte[]> values;
        final Set<Integer> different = ConcurrentHashMap.newKeySet();

        /** Whether a clock has advanced since, so that an equal value is not the time. */
        volatile boolean isComparable;

        Sample(Map<Integer, byte[]> values) {
            this.values = values;
        }
    }

    /** Returns what the bytecode shows about each field, by its number. */
    static List<Variability> analysisOf(StateType<?> type, Class<?> actorClass) {
        return ANALYSES.get(actorClass).computeIfAbsent(type, any -> FieldVariability.of(type, actorClass));
    }

    /** Compares the encoded initial values of an instance with earlier ones. Blocks briefly for the first instance of a class. */
    Map<Integer, Evidence> compare(StateType<?> type, Map<Integer, byte[]> values) {
        var own = new Sample(values);
        var first = samples.computeIfAbsent(type, any -> own);
        var otherwise = first.isComparable ? Evidence.EQUAL : Evidence.NONE;
        var evidence = new HashMap<Integer, Evidence>();
        values.forEach((field, value) -> {
            if (!Arrays.equals(value, first.values.get(field))) {
                first.different.add(field);
            }
            evidence.put(field, first.different.contains(field) ? Evidence.DIFFERENT : otherwise);
        });
        if (first == own) {
            letClockAdvance();
            own.isComparable = true;
        }
        return evidence;
    }

    /** Pauses in real time, so that it doesn't advance the clock of a simulation. */
    private static void letClockAdvance() {
        try {
            Thread.sleep(ScratchInitializers.INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
