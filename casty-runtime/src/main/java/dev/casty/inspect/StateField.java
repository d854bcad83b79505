package dev.casty.inspect;

/**
 * One field of an actor's state.
 *
 * @param name the field's name
 * @param type the field's type in readable form, such as {@code "Map<String, BigDecimal>"}; empty if it is unknown
 * @param value the field's value
 * @since 0.1.0
 */
public record StateField(String name, String type, Value value) {}
