package dev.casty.processor.validate;

import dev.casty.processor.report.Violation;
import java.util.stream.Stream;

/**
 * A stateless validation rule.
 *
 * @param <T> the model that it checks
 */
interface Rule<T> {
    /** Returns all violations in {@code subject}, in source order. */
    Stream<Violation> check(T subject);
}
