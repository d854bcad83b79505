package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the name that identifies a class, field or constant in journals and between nodes. By default the name in the
 * source code is used, so a renamed field is treated as a new field. To rename something without losing its stored
 * data, give it its old name:
 *
 * <pre>{@code record Line(String sku, @StableName("quantity") int pieces) {}}</pre>
 *
 * <p>The annotation applies to actors, behaviors, messages, exceptions, permitted subtypes of a sealed type, enum
 * constants, record components, persisted fields and codecs. The default for an actor, a message, an exception or a
 * codec is its binary name, such as {@code "demo.Cart$Add"}. For a behavior or a permitted subtype, it is the simple
 * name.
 *
 * <p>It also applies to an {@linkplain Actor#methods operation} and its parameters. The default for an operation is the
 * stable name of its actor, a dollar sign and the capitalized name of the method, such as {@code "demo.Cart$Add"}.
 *
 * <p>When an actor is renamed and given its old name, the stored messages and events that are nested in it remain
 * readable. Cluster nodes identify a message or an event only by its own stable name, so for a rolling upgrade, give
 * each one its old binary name as well, and a {@link SubtypeName} if it is a permitted subtype.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.FIELD, ElementType.RECORD_COMPONENT, ElementType.METHOD, ElementType.PARAMETER})
public @interface StableName {
    /**
     * The stable name. It must not be empty or start with {@code @}, and must be unique within its record, enum, sealed
     * type or actor.
     */
    String value();
}
