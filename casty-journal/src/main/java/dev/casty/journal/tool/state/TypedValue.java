package dev.casty.journal.tool.state;

/**
 * The serialized value of a field or of the behavior stack.
 *
 * @param signature the type signature, with its marks
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record TypedValue(String name, String signature, byte[] bytes) {}
