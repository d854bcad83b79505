package dev.casty.runtime.durable.fields;

import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.spi.StateType;
import org.jspecify.annotations.Nullable;

/**
 * Detects changes to a field that may be mutated in place, by encoding it after every handler and comparing the bytes.
 */
class MutableValueTracker<A> extends FieldTracker<A> {
    MutableValueTracker(StateType<A> type, int field, StateEncoder encoder) {
        super(type, field, encoder);
    }

    /** Re-encodes the value, because a different encoding by another version must not count as a change. */
    @Override
    void startTracking(A actor, @Nullable StoredField stored) {
        encoding = null;
        takeBaseline(actor);
    }

    @Override
    void takeBaseline(A actor) {
        if (encoding == null) {
            encoding = encode(actor);
        }
    }

    @Override
    boolean mayContainModifiableCollections() {
        return true;
    }

    @Override
    @Nullable
    FieldChange detect(A actor) {
        if (encoding != null) {
            SlowFieldLog.encodesValue(this, encoding.length);
        }
        return encodeIfChanged(actor, encoding);
    }
}
