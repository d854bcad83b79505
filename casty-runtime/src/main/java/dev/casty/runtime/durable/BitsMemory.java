package dev.casty.runtime.durable;

import dev.casty.spi.StateType;
import org.jspecify.annotations.Nullable;

/** Detects changes to a primitive field by comparing its bits. */
final class BitsMemory<A> extends FieldMemory<A> {
    private long bits;

    BitsMemory(StateType<A> type, int field, Encoder encoder) {
        super(type, field, encoder);
    }

    @Override
    void watch(A actor) {
        bits = type.bits(actor, field);
    }

    @Override
    @Nullable
    FieldChange detect(A actor) {
        return type.bits(actor, field) == bits ? null : new FieldChange(encode(actor), false);
    }
}
