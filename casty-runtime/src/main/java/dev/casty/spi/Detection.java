package dev.casty.spi;

/**
 * The dirty-checking strategy for a persisted field.
 *
 * @since 0.1.0
 */
public enum Detection {
    /** For a primitive: compares its bits. */
    BITS,
    /** For an immutable value: checks whether the field refers to a different object. */
    IDENTITY,
    /** For a collection of immutable values: a {@link Recorder} wraps it so that it tracks its own edits. */
    EDITS,
    /**
     * For any other mutable value: serializes it after every message and compares the bytes. A large
     * {@linkplain StateType#isCollection collection} is compared by element.
     */
    ENCODING
}
