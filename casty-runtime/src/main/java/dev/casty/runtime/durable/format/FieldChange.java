package dev.casty.runtime.durable.format;

/**
 * An encoded change to one field.
 *
 * @param value the field's new value, or the edits that led to it
 * @param isEdits whether {@code value} holds edits
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record FieldChange(byte[] value, boolean isEdits) {}
