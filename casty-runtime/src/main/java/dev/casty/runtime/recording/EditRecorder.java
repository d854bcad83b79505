package dev.casty.runtime.recording;

import dev.casty.codec.Codec;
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
 * Wraps the standard JDK collections in an actor's fields so that they {@linkplain Recording track their edits}. These
 * collections can't be tracked reliably, and are returned unchanged:
 *
 * <ul>
 *   <li>other classes, which may modify themselves, like a map that evicts its eldest entry
 *   <li>sorted collections with a comparator, because the collection on which a removal is replayed may define equality
 *       differently
 *   <li>a {@code LinkedList}, which may be a list in one field and a deque in another
 *   <li>an access-ordered {@code LinkedHashMap}, which changes when it is read
 * </ul>
 *
 * <p>Two fields that share a collection get the same wrapper. A collection received from another actor, which may still
 * refer to it, gets a new one. Confined to the actor's thread.
 */
public final class EditRecorder implements Recorder {
    private static final Set<Class<?>> KNOWN = Set.of(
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

    /** Alternating collections and their wrappers, created since the last {@link #forget}. */
    private final List<Object> made = new ArrayList<>();

    private boolean foreign;

    /**
     * Whether the collection returned last was wrapped with another field's codec. For example, a
     * {@code List<? extends Shape>} may refer to another field's {@code List<Circle>}, and a circle is encoded
     * differently as a shape.
     */
    public boolean isForeign() {
        return foreign;
    }

    /** Called when all fields have been checked. */
    public void forget() {
        made.clear();
    }

    @Override
    public <K extends @Nullable Object, V extends @Nullable Object> @Nullable Map<K, V> map(
            @Nullable Map<K, V> map, Codec<K> key, Codec<V> value) {
        var own = map instanceof RecordedMap<K, V> known ? known.seenBy(this) : map;
        var recording =
                own == null || !isRecordable(own) ? own : once(own, each -> new RecordedMap<>(each, key, value, this));
        foreign = recording instanceof RecordedMap<K, V> recorded
                && (recorded.keyCodec() != key || recorded.valueCodec() != value);
        return recording;
    }

    @Override
    public <E extends @Nullable Object> @Nullable List<E> list(@Nullable List<E> list, Codec<E> element) {
        var own = list instanceof RecordedList<E> known ? known.seenBy(this) : list;
        var recording =
                own == null || !isRecordable(own) ? own : once(own, each -> RecordedList.of(each, element, this));
        foreign = recording instanceof RecordedList<E> recorded && recorded.codec() != element;
        return recording;
    }

    @Override
    public <E extends @Nullable Object> @Nullable Set<E> set(@Nullable Set<E> set, Codec<E> element) {
        var own = set instanceof RecordedSet<E> known ? known.seenBy(this) : set;
        var recording =
                own == null || !isRecordable(own) ? own : once(own, each -> new RecordedSet<>(each, element, this));
        foreign = recording instanceof RecordedSet<E> recorded && recorded.codec() != element;
        return recording;
    }

    @Override
    public <E extends @Nullable Object> @Nullable Deque<E> deque(@Nullable Deque<E> deque, Codec<E> element) {
        var own = deque instanceof RecordedDeque<E> known ? known.seenBy(this) : deque;
        var recording =
                own == null || !isRecordable(own) ? own : once(own, each -> new RecordedDeque<>(each, element, this));
        foreign = recording instanceof RecordedDeque<E> recorded && recorded.codec() != element;
        return recording;
    }

    @SuppressWarnings("unchecked") // a wrapper has the same interface and element type as its collection
    private <C> C once(C collection, UnaryOperator<C> make) {
        for (var each = made.iterator(); each.hasNext(); ) {
            boolean same = each.next() == collection;
            var recording = each.next();
            if (same) {
                return (C) recording;
            }
        }
        var recording = make.apply(collection);
        made.add(collection);
        made.add(recording);
        return recording;
    }

    private static boolean isRecordable(Map<?, ?> map) {
        return isKnown(map)
                && !(map instanceof SortedMap<?, ?> sorted && sorted.comparator() != null)
                && !(map instanceof LinkedHashMap<?, ?> linked
                        && (linked.size() < 2
                                ? isInOrderOfAccess(withTwoMore(linked.clone()))
                                : isInOrderOfAccess(linked)));
    }

    /** There is no accessor for this, so the method checks whether reading the first entry moves it to the end. */
    private static <K, V> boolean isInOrderOfAccess(SequencedMap<K, V> map) {
        var first = map.firstEntry();
        map.get(first.getKey());
        boolean hasMoved = map.lastEntry().getKey() == first.getKey();
        if (hasMoved) {
            map.putFirst(first.getKey(), first.getValue());
        }
        return hasMoved;
    }

    @SuppressWarnings("unchecked") // the clone never escapes
    private static SequencedMap<Object, Object> withTwoMore(Object clone) {
        var map = (SequencedMap<Object, Object>) clone;
        map.put(new Object(), "");
        map.put(new Object(), "");
        return map;
    }

    private static boolean isRecordable(Collection<?> collection) {
        return isKnown(collection) && !(collection instanceof SortedSet<?> sorted && sorted.comparator() != null);
    }

    private static boolean isKnown(Object collection) {
        return KNOWN.contains(collection.getClass())
                || collection instanceof EnumSet<?>
                || collection.getClass().getName().startsWith(IMMUTABLE);
    }
}
