package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static method that undoes a {@link Migrate} method, so that the release can be rolled back. While it exists,
 * states are converted back whenever they are written, and the previous release can read them. Delete the method in a
 * later release to make the migration final.
 *
 * <pre>{@code
 * @Migrate(from = 1)
 * static V2 toCents(V1 old) { ... }
 *
 * @Revert(to = 1)
 * static V1 toEuros(V2 state) { ... }
 * }</pre>
 *
 * <p>Its parameter and result are those of the migration, swapped. A handler fails if its change would not survive
 * being reverted and migrated again, or would overwrite a stored value that doesn't survive being migrated and
 * reverted, so nothing is lost. Each change of a field writes the whole state. A state that is already stored in the
 * newer version stays in it.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Revert {
    /** The version that the method returns, which is the {@code from} of its migration. */
    int to();

    /**
     * Whether the migration discards information on purpose, for example by rounding or by merging fields. Any change
     * then overwrites the stored values with this method's result, and a rollback doesn't bring them back.
     */
    boolean lossy() default false;
}
