package dev.casty.runtime.durable.fields;

import dev.casty.runtime.durable.tracked.compared.Elements;
import dev.casty.runtime.durable.tracked.compared.FieldContents;
import java.util.LinkedList;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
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
                    "Each change also writes all of it. Keep large collections directly in fields of the actor");
        }
    }

    /** Takes the contents of the field if its collection has no wrapper, and otherwise null. */
    static void compares(FieldTracker<?> field, Elements elements, @Nullable FieldContents unwrapped) {
        long bytes = elements.mutableBytes();
        if (bytes >= MIN_BYTES || (!elements.isImmutable() && elements.size() >= MIN_ELEMENTS)) {
            report(
                    field,
                    "compares " + elements.size() + " elements and serializes " + (bytes >> 10) + " KiB of",
                    "Its elements can change in place. Use records without arrays, custom codecs or explicit accessors,"
                            + " and copy their collections with List.copyOf or a similar method in the constructor");
        } else if (unwrapped != null && elements.size() >= MIN_ELEMENTS) {
            report(field, "compares the " + elements.size() + " elements of", fixForUnwrapped(field, unwrapped));
        }
    }

    private static String fixForUnwrapped(FieldTracker<?> field, FieldContents contents) {
        var collection = contents.unwrapped();
        boolean isWrappable = field.type.isWrappable(field.field);
        if (collection instanceof LinkedList && isWrappable) {
            return "A LinkedList is always compared. Use an ArrayList or an ArrayDeque";
        } else if (contents.hasComparator() || (contents.isSorted() && !isWrappable)) {
            return "A sorted collection is compared if it is final, has a comparator, or is declared as a SortedMap,"
                    + " NavigableMap, SortedSet, NavigableSet or a class. Store the elements in a Map or Set that isn't"
                    + " final. If you need their order, keep a transient index that @OnStart builds";
        } else if (isWrappable && isStandard(collection)) {
            return "Other code may refer to this collection, such as a lambda, a message or another field. Assign a"
                    + " new collection straight to the field, and pass it on only in a later handler or in @OnStart";
        }
        return "Declare it as a Map, List, Set, Queue or Deque that is neither final nor shared with a helper, and use"
                + " a standard class other than LinkedList, without a comparator";
    }

    private static boolean isStandard(Object collection) {
        return !(collection instanceof PriorityQueue)
                && collection.getClass().getPackageName().equals("java.util")
                && CollectionKind.of(collection) != CollectionKind.OTHER;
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
