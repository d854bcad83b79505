package dev.casty.spi;

import dev.casty.Behavior;

/**
 * A behavior that was recovered from a journal, with its dispatch table.
 *
 * @since 0.1.0
 */
public record Restored<B extends Behavior>(B behavior, Handlers<B> handlers) {}
