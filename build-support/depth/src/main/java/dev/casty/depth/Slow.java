package dev.casty.depth;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * A test that has no size to make smaller, and takes seconds: it waits for a time-out in real time, starts processes, or compiles much. A quick build leaves it out, unless
 * {@code -Dtest} names it. Another test of its kind has to stay in the quick build.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(value = "dev.casty.depth.Depth#hasSlowTests", disabledReason = "slow: -Dcasty.depth=wide runs it")
public @interface Slow {}
