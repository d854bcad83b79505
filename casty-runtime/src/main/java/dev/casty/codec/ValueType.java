package dev.casty.codec;

/**
 * The MessagePack value types. Every value encodes its type, so it can be read without knowing its Java class.
 *
 * @since 0.1.0
 */
public enum ValueType {
    /** Nil, which represents null. */
    NIL,
    /** A boolean. */
    BOOLEAN,
    /** An integer of up to 64 bits; see {@link Unpacker#unpackLong}. */
    INTEGER,
    /** A 32-bit floating-point number. */
    FLOAT,
    /** A 64-bit floating-point number. */
    DOUBLE,
    /** A string. */
    STRING,
    /** Binary data. */
    BINARY,
    /** An array of values; see {@link Unpacker#unpackArrayHeader}. */
    ARRAY,
    /** A map of key-value pairs; see {@link Unpacker#unpackMapHeader}. */
    MAP,
    /** An application-defined extension type. Casty never writes these, but can skip them. */
    EXTENSION
}
