package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class that applies {@linkplain EventLog logged} events to the application's own tables, exactly once. Its SQL
 * commits in one transaction with its position in the log.
 *
 * <pre>{@code
 * @Projection(value = "revenue", of = Account.class)
 * final class Revenue {
 *     @On
 *     void paid(Logged<Paid> paid, Connection connection) throws SQLException { ... }
 * }
 *
 * system.projections().start(new RevenueProjector(new Revenue()));
 * }</pre>
 *
 * <p>Each {@link On} method takes an event or a {@code Logged} event, and optionally the transaction's
 * {@code java.sql.Connection}. Every event of the emitters needs a handler, or an entry in {@link Ignores}. A handler may
 * run again after a rollback, so it must have no effect outside the transaction. In Spring Boot, a bean with this
 * annotation is started automatically.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Projection {
    /** The name under which the position is stored: up to 64 ASCII letters, digits, dots, underscores and hyphens. */
    String value();

    /** The actor classes whose events the projection receives. */
    Class<?>[] of();

    /**
     * The number of transactions that may run in parallel, from 1 to 64. The events of one actor belong to one partition. With
     * more than one, the class must be thread-safe. A changed number takes effect at the next rebuild.
     */
    int partitions() default 1;
}
