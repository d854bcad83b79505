package dev.casty.runtime.durable.fields;

import dev.casty.runtime.durable.tracked.compared.Elements;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/** Warns once about each large field that costs time after every message. Thread-safe. */
final class SlowFieldLog {

    // Either takes about as long as twenty ordinary messages.
    private static final int MIN_BYTES = 256 << 10;
    private static final int MIN_ELEMENTS = 20_000;

    /** The reported fields of each generated class. Shared by all systems, like the log itself. */
    private static final ClassValue<Set<Integer>> LOGGED = new ClassValue<>() {
        @Override
        protected Set<Integer> computeValue(Class<?> type) {
            return ConcurrentHashMap.newKeySet();
        }
    };

    private SlowFieldLog() {}

    static void encodesValue(FieldTracker<?> field, long bytes) {
        if (bytes >= MIN_BYTES) {
            report(
                    field,
                    "serializes " + (bytes >> 10) + " KiB of",
                    "Each change also writes all of it. Keep large collections directly in fields of the actor, and"
                            + " compile it with this version of Casty");
        }
    }

    static void compares(FieldTracker<?> field, Elements elements, boolean isWrapped) {
        long bytes = elements.mutableBytes();
        if (bytes >= MIN_BYTES || !elements.isImmutable() && elements.size() >= MIN_ELEMENTS) {
            report(
                    field,
                    "compares " + elements.size() + " elements and serializes " + (bytes >> 10) + " KiB of",
                    "Its elements can change in place. Use records without arrays, custom codecs or explicit accessors,"
                            + " and copy their collections with List.copyOf or a similar method in the constructor");
        } else if (!isWrapped && elements.size() >= MIN_ELEMENTS) {
            report(
                    field,
                    "compares the " + elements.size() + " elements of",
                    "Declare it as a Map, List, Set, Queue or Deque that is neither final nor shared with a helper, and"
                            + " use a standard class without a comparator");
        }
    }

    private static void report(FieldTracker<?> field, String cost, String fix) {
        if (LOGGED.get(field.type.getClass()).add(field.field)) {
            LoggerFactory.getLogger(SlowFieldLog.class)
                    .warn(
                            "To detect changes, every message {} {} of {}. {}",
                            cost,
                            field.label(),
                            field.type.name(),
                            fix);
        }
    }
}
