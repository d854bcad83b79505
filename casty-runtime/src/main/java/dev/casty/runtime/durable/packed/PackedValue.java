package dev.casty.runtime.durable.packed;

/**
 * A value in the form in which a {@link PackedMap} keeps it.
 *
 * @param shape the part that many values have in common, such as the names of types. Equal shapes are kept only once
 * @param hasPayload whether {@link PackedMap#firstWithPayload} finds the value
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PackedValue(long expiresMillis, long hash, Object shape, byte[] bytes, String text, boolean hasPayload) {}
