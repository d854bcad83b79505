package dev.casty.runtime.durable.fields;

import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.spi.StateType;
import org.jspecify.annotations.Nullable;

/** Detects changes to a primitive field by comparing its bits. */
final class PrimitiveTracker<A> extends FieldTracker<A> {
    private long bits;

    PrimitiveTracker(StateType<A> type, int field, StateEncoder encoder) {
        super(type, field, encoder);
    }

    @Override
    void takeBaseline(A actor) {
        bits = type.bits(actor, field);
    }

    @Override
    @Nullable
    FieldChange detect(A actor) {
        return type.bits(actor, field) == bits ? null : new FieldChange(encode(actor), false);
    }
}
