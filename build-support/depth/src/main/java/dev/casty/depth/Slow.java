package dev.casty.depth;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Marks a test that takes seconds and can't be scaled down, because it waits for a real timeout, starts processes or
 * compiles a lot of code. A quick build skips it unless {@code -Dtest} is set. A similar, faster test must remain in
 * the quick build.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(value = "dev.casty.depth.Depth#hasSlowTests", disabledReason = "slow: -Dcasty.depth=wide runs it")
public @interface Slow {}
