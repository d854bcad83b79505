package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.tracked.view.NavigableMapMethods;
import dev.casty.spi.Recorder;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A tracked sorted map. */
@SuppressWarnings("serial") // serialized as its delegate
class TrackedNavigableMap<K, V> extends TrackedMap<K, V> implements NavigableMapMethods<K, V> {

    TrackedNavigableMap(NavigableMap<K, V> delegate, Codec<K> key, Codec<V> value, @Nullable Recorder owner) {
        super(delegate, key, value, owner);
    }

    /** Creates a {@linkplain ForeignCopy copy} for a serialization library. */
    TrackedNavigableMap() {
        this(new TreeMap<>(), ForeignCopy.codec(), ForeignCopy.codec(), null);
        edits().overflow();
    }
}
