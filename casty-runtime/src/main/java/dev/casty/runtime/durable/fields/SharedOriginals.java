package dev.casty.runtime.durable.fields;

import dev.casty.runtime.durable.tracked.field.CollectionField;
import dev.casty.runtime.durable.tracked.field.Refill;
import dev.casty.spi.StateType;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * Keeps a collection in its field if the constructor has shared it in a way that the processor didn't see, such as
 * through a static field. The generated code replaces that collection during recovery, which would detach its other
 * users, and lose their later changes.
 */
final class SharedOriginals {
    /** The reported fields of each generated class. */
    private static final ClassValue<Set<Integer>> LOGGED = new ClassValue<>() {
        @Override
        protected Set<Integer> computeValue(Class<?> type) {
            return ConcurrentHashMap.newKeySet();
        }
    };

    private SharedOriginals() {}

    /** Moves the recovered elements into the original collection, and assigns that to the field again. */
    static <A> void putBack(CollectionTracker<A> tracker, A actor, Object original) {
        var recovered = tracker.collection.value(actor);
        if (recovered == null || recovered == original || isInAField(tracker.type, actor, original)) {
            return;
        }
        if (recovered.getClass() == original.getClass() && tracker.collection.assign(actor, original)) {
            Refill.run(original, recovered);
        } else {
            reportDetached(tracker);
        }
    }

    /** Two fields may have started with one collection, and have different stored values. */
    private static <A> boolean isInAField(StateType<A> type, A actor, Object collection) {
        return IntStream.range(0, type.size())
                .anyMatch(each -> type.isCollection(each) && CollectionField.valueOf(type, actor, each) == collection);
    }

    private static void reportDetached(FieldTracker<?> tracker) {
        if (LOGGED.get(tracker.type.getClass()).add(tracker.field)) {
            LoggerFactory.getLogger(SharedOriginals.class)
                    .warn(
                            "The constructor of {} may have shared the collection in {}, which recovery has replaced."
                                    + " Changes to the old collection are not stored. Declare the field final, or share"
                                    + " the collection in @OnStart",
                            tracker.type.name(),
                            tracker.label());
        }
    }
}
