package dev.casty.processor.validate.rule;

import dev.casty.processor.report.Violation;
import java.util.stream.Stream;

/**
 * A stateless validation rule.
 *
 * @param <T> the model that it checks
 */
public interface Rule<T> {
    /** Returns all violations in {@code subject}, in source order. */
    Stream<Violation> check(T subject);
}
