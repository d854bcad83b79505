package dev.casty.runtime.durable;

import dev.casty.spi.StateType;
import org.jspecify.annotations.Nullable;

/** Detects changes to a field of an immutable type, by encoding it only when the field refers to another object. */
final class IdentityMemory<A> extends FieldMemory<A> {
    private @Nullable Object value;
    /** Whether this version produced the encoding. A loaded one may contain components that have since been removed. */
    private boolean own;

    IdentityMemory(StateType<A> type, int field, Encoder encoder) {
        super(type, field, encoder);
    }

    @Override
    void watch(A actor) {
        value = type.value(actor, field);
    }

    @Override
    @Nullable
    FieldChange detect(A actor) {
        var now = type.value(actor, field);
        if (now == value) {
            return null;
        }
        var change = encodeIfOther(actor, encoding);
        if (change == null) {
            value = now; // a different but equal object
        }
        return change;
    }

    @Override
    void accept(A actor, FieldChange change) {
        super.accept(actor, change);
        own = true;
    }

    @Override
    Copy copy(A actor) {
        if (!own) {
            encoding = encode(actor);
            own = true;
        }
        return super.copy(actor);
    }
}
