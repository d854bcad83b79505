package dev.casty.runtime.durable.tracked.compared;

import dev.casty.codec.Packer;
import dev.casty.runtime.durable.tracked.edit.EditLog;
import java.util.function.Consumer;

/** The result of comparing a collection with its baseline. */
public sealed interface Difference {

    Difference NONE = new None();
    Difference WHOLE = new Whole();

    record None() implements Difference {}

    /** Edits can't express the change, or would outnumber the elements. */
    record Whole() implements Difference {}

    record Edits(Consumer<Packer> writer) implements Difference {}

    static Difference of(EditLog<?> log) {
        return log.hasOverflowed() ? WHOLE : new Edits(log::write);
    }
}
