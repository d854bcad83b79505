package dev.casty.processor.model;

import com.palantir.javapoet.TypeName;

/** Describes how a handler replies, as determined by its signature. */
public sealed interface Reply {
    /** Returns the reply type, which may be primitive, or {@link TypeName#VOID} for an acknowledgement. */
    TypeName type();

    /** The method is {@code void}, or returns {@code Void}. */
    record Acknowledgement() implements Reply {
        @Override
        public TypeName type() {
            return TypeName.VOID;
        }
    }

    /** The method returns the reply. */
    record Value(TypeName type) implements Reply {}

    /** The method returns a {@code CompletionStage} of the reply. */
    record Stage(TypeName type) implements Reply {}

    /** The method takes a {@code ReplyTo} for the reply. */
    record ViaReplyTo(TypeName type) implements Reply {}
}
