package dev.casty.runtime.durable.tracked.view;

import java.io.Serializable;
import java.util.NavigableMap;

/** A range or the descending view of a tracked sorted map. */
@SuppressWarnings("serial") // serialized as its delegate
final class TrackedSubMap<K, V> extends AbstractTrackedMap<K, V> implements NavigableMapMethods<K, V>, Serializable {
    private final MapLog<K, V> log;

    TrackedSubMap(MapLog<K, V> log, NavigableMap<K, V> delegate) {
        super(delegate);
        this.log = log;
    }

    @Override
    public MapLog<K, V> log() {
        return log;
    }
}
