package dev.casty.processor.validate.rule;

import dev.casty.processor.model.declaration.Method;

/**
 * Two methods that conflict with each other. The error points at the second, which is the later one in the source, or
 * the actor's own method if the other is inherited.
 */
public record Conflict(Method first, Method second) {
    /** Orders two methods, given in the order in which they were read (declared before inherited). */
    public static Conflict of(Method one, Method other) {
        return other.inherited() && !one.inherited() ? new Conflict(other, one) : new Conflict(one, other);
    }
}
