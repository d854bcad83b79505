package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.tracked.watched.MutationWatch;
import dev.casty.spi.Recorder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the standard JDK collections in an actor's fields so that they {@linkplain TrackedCollection track their edits}. These
 * collections can't be tracked reliably, and are returned unchanged:
 *
 * <ul>
 *   <li>other classes, which may modify themselves, like a map that evicts its eldest entry
 *   <li>sorted collections with a comparator, because the collection on which a removal is replayed may define equality
 *       differently
 *   <li>a {@code LinkedList} that is declared as a list or a deque, because another field may use it as the other
 *   <li>an access-ordered {@code LinkedHashMap}, which changes when it is read
 * </ul>
 *
 * <p>Two fields that share a collection get the same wrapper. A collection received from another actor, which may still
 * refer to it, gets a new one. Confined to the actor's thread.
 */
public final class EditRecorder implements Recorder {
    private static final Set<Class<?>> SUPPORTED = Set.of(
            ArrayDeque.class,
            ArrayList.class,
            EnumMap.class,
            HashMap.class,
            HashSet.class,
            LinkedHashMap.class,
            LinkedHashSet.class,
            TreeMap.class,
            TreeSet.class);

    /** The classes behind {@code List.of} and similar factories, which can't be edited. */
    private static final String IMMUTABLE = "java.util.ImmutableCollections";

    /** Alternating collections and their wrappers, created since the last {@link #reset}; null if none. */
    private @Nullable List<Object> wrapped;

    private boolean hasForeignCodec;

    private @Nullable MutationWatch watch;

    /** Returns the watch that the actor's fields share, so that a recovered element can move between them. */
    public MutationWatch watch() {
        var known = watch == null ? new MutationWatch() : watch;
        watch = known;
        return known;
    }

    /**
     * Whether the collection returned last was wrapped with another field's codec. For example, a
     * {@code List<? extends Shape>} may refer to another field's {@code List<Circle>}, and a circle is encoded
     * differently as a shape.
     */
    public boolean hasForeignCodec() {
        return hasForeignCodec;
    }

    /** Whether the object is a wrapper that this recorder has created. A view of a wrapper is not one. */
    public boolean owns(@Nullable Object collection) {
        return collection instanceof EditLogging<?, ?> wrapper
                && wrapper.edits().isOwnedBy(this);
    }

    /** Called when all fields have been checked. */
    public void reset() {
        wrapped = null;
    }

    @Override
    public <K extends @Nullable Object, V extends @Nullable Object> @Nullable Map<K, V> map(
            @Nullable Map<K, V> map, Codec<K> key, Codec<V> value) {
        var own = withoutForeignWrapper(map);
        var wrapper =
                own == null || !isTrackable(own) ? own : wrapOnce(own, each -> TrackedMap.of(each, key, value, this));
        hasForeignCodec = wrapper instanceof TrackedMap<K, V> recorded
                && (recorded.keyCodec() != key || recorded.valueCodec() != value);
        return wrapper;
    }

    @Override
    public <E extends @Nullable Object> @Nullable List<E> list(@Nullable List<E> list, Codec<E> element) {
        var own = withoutForeignWrapper(list);
        var wrapper =
                own == null || !isTrackable(own) ? own : wrapOnce(own, each -> new TrackedList<>(each, element, this));
        hasForeignCodec = hasOtherCodec(wrapper, element);
        return wrapper;
    }

    @Override
    public <E extends @Nullable Object> @Nullable Set<E> set(@Nullable Set<E> set, Codec<E> element) {
        var own = withoutForeignWrapper(set);
        var wrapper =
                own == null || !isTrackable(own) ? own : wrapOnce(own, each -> TrackedSet.of(each, element, this));
        hasForeignCodec = hasOtherCodec(wrapper, element);
        return wrapper;
    }

    @Override
    public <E extends @Nullable Object> @Nullable Deque<E> deque(@Nullable Deque<E> deque, Codec<E> element) {
        var own = withoutForeignWrapper(deque);
        var wrapper =
                own == null || !isTrackable(own) ? own : wrapOnce(own, each -> new TrackedDeque<>(each, element, this));
        if (wrapper instanceof TrackedLinkedList<E> linked) {
            linked.restrictToDequeEdits();
        }
        hasForeignCodec = hasOtherCodec(wrapper, element);
        return wrapper;
    }

    /** Leaves a set alone, because recovery may turn it into a list. */
    @Override
    @SuppressWarnings("unchecked") // the field is declared as an interface that the wrapper implements too
    public <E extends @Nullable Object, C extends Collection<E>> @Nullable C collection(
            @Nullable C other, Codec<E> element) {
        if (other instanceof List) {
            var list = (List<E>) other;
            if (list.getClass() == LinkedList.class) {
                list = wrapOnce(list, each -> new TrackedLinkedList<>((LinkedList<E>) each, element, this));
            }
            return (C) list(list, element);
        }
        return other instanceof Deque ? (C) deque((Deque<E>) other, element) : other;
    }

    /** Replaces a wrapper with its delegate if its log is not this actor's. */
    @SuppressWarnings("unchecked") // a delegate has all the collection interfaces of its wrapper
    private <C> @Nullable C withoutForeignWrapper(@Nullable C collection) {
        return collection instanceof TrackedCollection wrapper && !owns(wrapper) ? (C) wrapper.delegate() : collection;
    }

    private static boolean hasOtherCodec(@Nullable Object collection, Codec<?> element) {
        return collection instanceof TrackedElements<?, ?> wrapper && wrapper.codec() != element;
    }

    @SuppressWarnings("unchecked") // a wrapper has the same interface and element type as its collection
    private <C> C wrapOnce(C collection, UnaryOperator<C> wrap) {
        if (wrapped == null) {
            wrapped = new ArrayList<>();
        }
        for (var each = wrapped.iterator(); each.hasNext(); ) {
            boolean same = each.next() == collection;
            var wrapper = each.next();
            if (same) {
                return (C) wrapper;
            }
        }
        var wrapper = wrap.apply(collection);
        wrapped.add(collection);
        wrapped.add(wrapper);
        return wrapper;
    }

    private static boolean isTrackable(Map<?, ?> map) {
        return isSupported(map)
                && !(map instanceof SortedMap<?, ?> sorted && sorted.comparator() != null)
                && !(map instanceof LinkedHashMap<?, ?> linked
                        && (linked.size() < 2
                                ? isAccessOrdered(withTwoDummies(linked.clone()))
                                : isAccessOrdered(linked)));
    }

    /** There is no accessor for this, so the method checks whether reading the first entry moves it to the end. */
    private static <K, V> boolean isAccessOrdered(SequencedMap<K, V> map) {
        var first = map.firstEntry();
        map.get(first.getKey());
        boolean hasMoved = map.lastEntry().getKey() == first.getKey();
        if (hasMoved) {
            map.putFirst(first.getKey(), first.getValue());
        }
        return hasMoved;
    }

    @SuppressWarnings("unchecked") // the clone never escapes
    private static SequencedMap<Object, Object> withTwoDummies(Object clone) {
        var map = (SequencedMap<Object, Object>) clone;
        map.put(new Object(), "");
        map.put(new Object(), "");
        return map;
    }

    private static boolean isTrackable(Collection<?> collection) {
        return isSupported(collection) && !(collection instanceof SortedSet<?> sorted && sorted.comparator() != null);
    }

    private static boolean isSupported(Object collection) {
        return SUPPORTED.contains(collection.getClass())
                || collection instanceof EnumSet<?>
                || collection.getClass().getName().startsWith(IMMUTABLE);
    }
}
