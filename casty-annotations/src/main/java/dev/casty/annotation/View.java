package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method that returns a {@link Durable}, {@link Keyed} actor's row in the view of its class. The row is
 * committed with the state, so a query sees every acknowledged change. The generated ref gets the method
 * {@code view(system)}, which starts a typed query.
 *
 * <pre>{@code
 * record Row(@Indexed String city, @Indexed Instant joined, long balance) {}
 *
 * @View
 * Optional<Row> row() { ... }
 *
 * var page = CustomerRef.view(system).city("Rome").orderByJoined().page(50);
 * }</pre>
 *
 * <p>The method has no parameters, and returns a record or an {@code Optional} of one. An actor whose method returns
 * null or an empty optional is not listed. The components may be strings, booleans, {@code int}, {@code long},
 * {@code double}, enums, {@code BigDecimal}, {@code Instant}, {@code LocalDate} and {@code UUID}.
 *
 * <p>The method runs after each handler that has changed a field, and the handler fails if its change makes the
 * method throw. It also runs on restored instances before any hook, so it must depend only on the key and the persisted
 * fields.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface View {
    /**
     * The version of the method. Increase it when the method lists other actors, or computes other values for an
     * existing component, so that stored rows are rewritten. A changed record or {@link StateVersion} is detected
     * without it.
     */
    int version() default 1;

    /**
     * The {@linkplain StateVersion state versions} whose migrations leave every row unchanged. Any other new state
     * version makes queries fail until it is deployed everywhere and the rows are rewritten.
     */
    int[] unaffectedBy() default {};
}
