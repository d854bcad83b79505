package dev.casty.runtime.durable.tracked.view;

import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements the methods that {@link NavigableMap} adds to a map, for a tracked sorted map and for its views. The
 * entries that they return are immutable snapshots, so those need no wrapper.
 */
public interface NavigableMapMethods<K, V> extends NavigableMap<K, V> {
    /** Returns the plain map, which must be navigable. */
    Map<K, V> delegate();

    MapLog<K, V> log();

    private NavigableMap<K, V> sorted() {
        return (NavigableMap<K, V>) delegate();
    }

    private NavigableMap<K, V> track(NavigableMap<K, V> view) {
        return new TrackedSubMap<>(log(), view);
    }

    @Override
    default @Nullable Comparator<? super K> comparator() {
        return sorted().comparator();
    }

    @Override
    default K firstKey() {
        return sorted().firstKey();
    }

    @Override
    default K lastKey() {
        return sorted().lastKey();
    }

    @Override
    default @Nullable Entry<K, V> firstEntry() {
        return sorted().firstEntry();
    }

    @Override
    default @Nullable Entry<K, V> lastEntry() {
        return sorted().lastEntry();
    }

    @Override
    default @Nullable K lowerKey(K key) {
        return sorted().lowerKey(key);
    }

    @Override
    default @Nullable Entry<K, V> lowerEntry(K key) {
        return sorted().lowerEntry(key);
    }

    @Override
    default @Nullable K floorKey(K key) {
        return sorted().floorKey(key);
    }

    @Override
    default @Nullable Entry<K, V> floorEntry(K key) {
        return sorted().floorEntry(key);
    }

    @Override
    default @Nullable K ceilingKey(K key) {
        return sorted().ceilingKey(key);
    }

    @Override
    default @Nullable Entry<K, V> ceilingEntry(K key) {
        return sorted().ceilingEntry(key);
    }

    @Override
    default @Nullable K higherKey(K key) {
        return sorted().higherKey(key);
    }

    @Override
    default @Nullable Entry<K, V> higherEntry(K key) {
        return sorted().higherEntry(key);
    }

    @Override
    default @Nullable Entry<K, V> pollFirstEntry() {
        return removed(sorted().pollFirstEntry());
    }

    @Override
    default @Nullable Entry<K, V> pollLastEntry() {
        return removed(sorted().pollLastEntry());
    }

    private @Nullable Entry<K, V> removed(@Nullable Entry<K, V> entry) {
        if (entry != null) {
            log().recordRemove(entry.getKey());
        }
        return entry;
    }

    @Override
    default NavigableSet<K> navigableKeySet() {
        return new TrackedNavigableKeySet<>(log(), sorted().navigableKeySet());
    }

    @Override
    default NavigableSet<K> descendingKeySet() {
        return new TrackedNavigableKeySet<>(log(), sorted().descendingKeySet());
    }

    @Override
    default NavigableMap<K, V> descendingMap() {
        return track(sorted().descendingMap());
    }

    @Override
    default NavigableMap<K, V> subMap(K from, boolean fromInclusive, K to, boolean toInclusive) {
        return track(sorted().subMap(from, fromInclusive, to, toInclusive));
    }

    @Override
    default NavigableMap<K, V> headMap(K to, boolean inclusive) {
        return track(sorted().headMap(to, inclusive));
    }

    @Override
    default NavigableMap<K, V> tailMap(K from, boolean inclusive) {
        return track(sorted().tailMap(from, inclusive));
    }

    @Override
    default SortedMap<K, V> subMap(K from, K to) {
        return subMap(from, true, to, false);
    }

    @Override
    default SortedMap<K, V> headMap(K to) {
        return headMap(to, false);
    }

    @Override
    default SortedMap<K, V> tailMap(K from) {
        return tailMap(from, true);
    }
}
