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
 * {@code java.sql.Connection}. Every event of the emitters needs a handler, or an entry in {@link Ignores}. A handler
 * may run again after a rollback, so it must have no effect outside the transaction. In Spring Boot, a bean with this
 * annotation is started automatically.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Projection {
    /** The value of {@link #partitionBy} for a projection that needs only the events of each single actor in order. */
    String EMITTER = "<emitter>";

    /** The name under which the position is stored: up to 64 ASCII letters, digits, dots, underscores and hyphens. */
    String value();

    /** The actor classes whose events the projection receives. */
    Class<?>[] of();

    /**
     * The number of transactions that may run in parallel, from 1 to 64. Only the events of one partition are applied
     * in the order of the log; see {@link #partitionBy}. With more than one, the class must be thread-safe. A changed
     * number takes effect at the next rebuild.
     */
    int partitions() default 1;

    /**
     * The name of the partition key, such as {@code "customer"}. Events with the same key are applied in the order of
     * the log. If the emitter's {@link Keyed} annotation has this name, an event's key is that of its emitter, which
     * must have a single part. Every other event that has a handler needs a component with this name, which is a
     * string, an {@code int}, a {@code long} or a UUID, and is not {@link Sensitive}. Keys are compared as text.
     *
     * <p>By default, a projection of one class is partitioned by {@linkplain #EMITTER emitter}, and a projection of
     * several classes runs as one partition. A key can be added at any time. Changing or removing it needs a rebuild,
     * unless the projection has caught up.
     */
    String partitionBy() default "";

    /**
     * The largest number of events that share a transaction, from 1 to 1,000. Use 1 if a handler depends on the end of
     * its transaction in a way that Casty can't detect, as with {@code SET LOCAL} in a stored function or an SQL file.
     */
    int batchSize() default 1_000;
}
