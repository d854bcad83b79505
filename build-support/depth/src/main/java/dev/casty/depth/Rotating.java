package dev.casty.depth;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Marks an expensive test of real processes, servers or browsers that a deep build runs with one seed offset in four, and CI
 * therefore for a quarter of the commits. Other depths and {@code -Dtest} are not affected. No seeded bug may depend on
 * such a test.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Rotating.Condition.class)
public @interface Rotating {
    /** Skips a class unless it {@linkplain Depth#hasTurn has its turn}. */
    final class Condition implements ExecutionCondition {
        /** Called by JUnit. */
        public Condition() {}

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return Depth.hasTurn(context.getRequiredTestClass().getName())
                    ? ConditionEvaluationResult.enabled("its turn")
                    : ConditionEvaluationResult.disabled("rotating: another seed offset runs it, and so does -Dtest");
        }
    }
}
