package dev.casty.runtime.durable;

import dev.casty.spi.StateType;
import org.jspecify.annotations.Nullable;

/**
 * Detects changes to a field that may be mutated in place, by encoding it after every handler and comparing the bytes.
 */
class EncodingMemory<A> extends FieldMemory<A> {
    EncodingMemory(StateType<A> type, int field, Encoder encoder) {
        super(type, field, encoder);
    }

    /** Re-encodes the value, because a different encoding by another version must not count as a change. */
    @Override
    final void begin(A actor) {
        encoding = null;
        watch(actor);
    }

    @Override
    void watch(A actor) {
        if (encoding == null) {
            encoding = encode(actor);
        }
    }

    @Override
    @Nullable
    FieldChange detect(A actor) {
        return encodeIfOther(actor, encoding);
    }
}
