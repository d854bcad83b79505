package dev.casty.runtime.durable.fields;

import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.spi.StateType;
import org.jspecify.annotations.Nullable;

/** Detects changes to a field of an immutable type, by encoding it only when the field refers to another object. */
final class ImmutableValueTracker<A> extends FieldTracker<A> {
    private @Nullable Object value;
    /** Whether this version produced the encoding. A loaded one may contain components that have since been removed. */
    private boolean isEncodedByThisVersion;

    ImmutableValueTracker(StateType<A> type, int field, StateEncoder encoder) {
        super(type, field, encoder);
    }

    @Override
    boolean hasNullBaseline() {
        return value == null;
    }

    @Override
    void takeBaseline(A actor) {
        value = type.value(actor, field);
    }

    @Override
    @Nullable
    FieldChange detect(A actor) {
        var current = type.value(actor, field);
        if (current == value) {
            return null;
        }
        var change = encodeIfChanged(actor, encoding);
        if (change == null) {
            value = current; // a different but equal object
        }
        return change;
    }

    @Override
    void accept(A actor, FieldChange change) {
        super.accept(actor, change);
        isEncodedByThisVersion = true;
    }

    @Override
    Copy copy(A actor) {
        if (!isEncodedByThisVersion) {
            encoding = encode(actor);
            isEncodedByThisVersion = true;
        }
        return super.copy(actor);
    }
}
