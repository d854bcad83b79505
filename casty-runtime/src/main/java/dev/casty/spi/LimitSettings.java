package dev.casty.spi;

/**
 * The values of a {@code @Limit} annotation. A number is zero if it is unlimited.
 *
 * @since 0.1.0
 */
public record LimitSettings(String name, int concurrent, int starts, long periodMillis) {}
