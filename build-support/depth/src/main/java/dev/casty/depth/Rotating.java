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
 * Marks an expensive test of real processes or servers that a deep build runs with one seed offset in four, and CI
 * therefore for a quarter of the commits. Other depths and {@code -Dtest} are not affected. No seeded bug may depend on
 * such a test.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Rotating.Condition.class)
public @interface Rotating {
    /** Gives the classes different turns, so that each build runs some of them. */
    final class Condition implements ExecutionCondition {
        private static final int TURNS = 4;

        /** Called by JUnit. */
        public Condition() {}

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            long turn = Seeds.first() + context.getRequiredTestClass().getName().hashCode();
            return !Depth.chosen().equals("deep") || System.getProperty("test") != null || turn % TURNS == 0
                    ? ConditionEvaluationResult.enabled("its turn")
                    : ConditionEvaluationResult.disabled("rotating: another seed offset runs it, and so does -Dtest");
        }
    }
}
