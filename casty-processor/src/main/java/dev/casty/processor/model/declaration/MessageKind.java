package dev.casty.processor.model.declaration;

/** Classifies a type that is used where a message type is expected. */
public enum MessageKind {
    /** A class, record or enum that is not sealed. Instances of its subclasses count as the same message. */
    CLASS,
    /** An interface that is not sealed. */
    INTERFACE,
    /** A sealed class or interface, which stands for its permitted subtypes. */
    SEALED,
    OBJECT,
    PRIMITIVE,
    ARRAY,
    /** A type variable, or any other type that has no class. */
    OTHER,
    /** An unresolved type, which the compiler reports. */
    UNRESOLVED;

    /** Returns whether a value of this kind can be a message. */
    public boolean isMessage() {
        return this == CLASS || this == INTERFACE || this == SEALED;
    }
}
