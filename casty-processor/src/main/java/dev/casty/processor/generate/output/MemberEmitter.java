package dev.casty.processor.generate.output;

import com.palantir.javapoet.TypeSpec;

/** Adds one kind of member to a generated class. A writer applies a list of these in the order of the members. */
@FunctionalInterface
public interface MemberEmitter<M> {
    /** Adds the members that the model requires, if any. */
    void emit(M model, TypeSpec.Builder type);

    static <M> void emitAll(Iterable<MemberEmitter<M>> rules, M model, TypeSpec.Builder type) {
        for (var each : rules) {
            each.emit(model, type);
        }
    }
}
