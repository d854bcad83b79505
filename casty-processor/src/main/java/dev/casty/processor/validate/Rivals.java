package dev.casty.processor.validate;

import dev.casty.processor.model.Method;

/**
 * Two methods that conflict with each other. The error points at the second, which is the later one in the source, or
 * the actor's own method if the other is inherited.
 */
record Rivals(Method first, Method second) {
    /** Orders two methods, given in the order in which they were read (declared before inherited). */
    static Rivals of(Method one, Method other) {
        return other.inherited() && !one.inherited() ? new Rivals(other, one) : new Rivals(one, other);
    }
}
