package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.spi.Recorder;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** A tracked random-access list. */
@SuppressWarnings("serial") // serialized as its delegate
class TrackedList<E> extends TrackedRootList<E> implements RandomAccess, Serializable {

    TrackedList(List<E> delegate, Codec<E> codec, @Nullable Recorder owner) {
        super(delegate, codec, owner);
    }

    /** Creates a {@linkplain ForeignCopy copy} for a serialization library. */
    TrackedList() {
        this(new ArrayList<>(), ForeignCopy.codec(), null);
        edits().overflow();
    }
}
