package dev.casty.runtime.durable.fields;

import dev.casty.runtime.durable.raw.WeakIdentityKey;
import dev.casty.runtime.durable.tracked.compared.FieldContents;
import dev.casty.runtime.durable.tracked.watched.ElementEncoder;
import dev.casty.spi.StateType;
import java.lang.ref.ReferenceQueue;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether recovery may refill the collection that a constructor has put into a field. Thread-safe.
 *
 * <p>A helper that got the collection needs it to be refilled. If the processor couldn't read the constructor, the
 * collection may instead be a constant, through which one actor's entries would reach another. A collection therefore
 * belongs to the first instance that has it. The registry is shared by all systems, as constants are.
 */
public final class InitialCollections {

    private static final byte[] UNTOUCHED = {};

    private static final ReferenceQueue<Object> COLLECTED = new ReferenceQueue<>();

    /** The claimed collections. Those that have been refilled map to their original contents. */
    private static final Map<WeakIdentityKey, byte[]> CLAIMED = new ConcurrentHashMap<>();

    private static final ClassValue<AtomicBoolean> HAS_INSTANCE = new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean();
        }
    };

    private InitialCollections() {}

    /**
     * Whether a new instance may have a constant that no other instance has claimed: it is the first of its class, or
     * it starts with contents, which its arguments may have selected.
     */
    public static <A> boolean areUnknown(StateType<A> type, A instance) {
        for (int field = 0; field < type.size(); field++) {
            var collection = type.mayBeShared(field)
                    ? FieldContents.of(type, instance, field).collection()
                    : null;
            if (collection != null
                    && !ElementEncoder.isImmutable(collection)
                    && !CLAIMED.containsKey(new WeakIdentityKey(collection, COLLECTED))
                    && (!HAS_INSTANCE.get(type.getClass()).get() || !FieldContents.isEmpty(collection))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the instance into which to restore a stored state. One that may have a constant only claims its
     * collections and is replaced, so that a constant is recognized before anything is filled into it.
     */
    public static <A> A forRecovery(StateType<A> type, A instance, InstanceFactory<A> factory) throws Throwable {
        if (!areUnknown(type, instance)) {
            return instance;
        }
        A second;
        try {
            second = factory.create();
        } catch (Exception _) { // the first instance holds a resource that only one can have
            return instance;
        }
        IntStream.range(0, type.size())
                .filter(type::mayBeShared)
                .forEach(field -> register(type, instance, field, UNTOUCHED));
        HAS_INSTANCE.get(type.getClass()).set(true);
        return second;
    }

    /** Creates an instance of an actor's class. */
    public interface InstanceFactory<A> {
        A create() throws Throwable;
    }

    /**
     * Returns whether a new instance owns the collection in a field. If another instance has refilled that collection,
     * this one gets a copy with the original contents.
     */
    static <A> boolean claim(FieldTracker<A> tracker, A actor, boolean willRefill) {
        var original = register(tracker.type, actor, tracker.field, willRefill ? tracker.encode(actor) : UNTOUCHED);
        HAS_INSTANCE.get(tracker.type.getClass()).set(true);
        if (original != null && original != UNTOUCHED) {
            tracker.type.read(actor, tracker.field, tracker.encoder.reader(original));
        }
        return original == null;
    }

    /** Returns what an earlier instance has registered for the same collection, or null if there is none. */
    private static <A> byte @Nullable [] register(StateType<A> type, A actor, int field, byte[] contents) {
        for (var each = COLLECTED.poll(); each != null; each = COLLECTED.poll()) {
            CLAIMED.remove(each);
        }
        var collection = FieldContents.of(type, actor, field).collection();
        return collection == null || ElementEncoder.isImmutable(collection)
                ? UNTOUCHED
                : CLAIMED.putIfAbsent(new WeakIdentityKey(collection, COLLECTED), contents);
    }
}
