package dev.casty.runtime.durable.fields;

import dev.casty.Provisions;
import dev.casty.runtime.classfile.initial.Variability;
import dev.casty.spi.ActorFactory;
import dev.casty.spi.StateType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Learns which initial values vary, from the instances that one system creates anyway. An extra instance would answer that
 * sooner, but a constructor may take a number from a sequence or register its object. Thread-safe.
 */
public final class VaryingInitializers {
    private static final ClassValue<Map<Subject, List<Variability>>> ANALYSES = new ClassValue<>() {
        @Override
        protected Map<Subject, List<Variability>> computeValue(Class<?> actorClass) {
            return new ConcurrentHashMap<>(2);
        }
    };

    private final Map<StateType<?>, Sample> samples = new ConcurrentHashMap<>();

    /** The inputs of an analysis, apart from the actor's class. */
    private record Subject(StateType<?> type, Map<String, String> implementations) {}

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

    /** Returns what the bytecode shows about each field, by its number. The actor's constructor must have run. */
    static List<Variability> analysisOf(
            StateType<?> type, Class<?> actorClass, ActorFactory<?> factory, Provisions provisions) {
        var known = analysisOf(new Subject(type, Map.of()), actorClass);
        return known.contains(Variability.UNKNOWN)
                ? analysisOf(new Subject(type, implementations(factory, provisions)), actorClass)
                : known;
    }

    private static List<Variability> analysisOf(Subject subject, Class<?> actorClass) {
        return ANALYSES.get(actorClass)
                .computeIfAbsent(
                        subject, _ -> FieldVariability.of(subject.type(), actorClass, subject.implementations()));
    }

    /** Returns the class of each injected object, unless several have the same type. A lambda has no class file. */
    private static Map<String, String> implementations(ActorFactory<?> factory, Provisions provisions) {
        var bindings = factory.bindings(provisions);
        var classes = new HashMap<String, String>();
        var seen = new HashSet<String>();
        for (var each : factory.requirements()) {
            var declared = internalName(each.rawType());
            if (seen.add(declared)) {
                bindings.peek(each)
                        .map(Object::getClass)
                        .filter(actual -> !actual.isHidden())
                        .ifPresent(actual -> classes.put(declared, internalName(actual)));
            } else {
                classes.remove(declared);
            }
        }
        return classes;
    }

    private static String internalName(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    /** Compares the encoded initial values of an instance with earlier ones. Blocks briefly for the first instance of a class. */
    Map<Integer, Evidence> compare(StateType<?> type, Map<Integer, byte[]> values) {
        var own = new Sample(values);
        var first = samples.computeIfAbsent(type, _ -> own);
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
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
