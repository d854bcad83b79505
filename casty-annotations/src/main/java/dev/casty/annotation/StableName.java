package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The name under which something is written in journals and between nodes. Without the annotation it is the name in the
 * source, so a renamed field is a new field. To rename something that journals contain, give it its old name:
 *
 * <pre>{@code record Line(String sku, @StableName("quantity") int pieces) {}}</pre>
 *
 * <p>It applies to an actor, a behaviour, a message, an exception, a type that a sealed one permits, a constant of an enum, a
 * component of a record, a persisted field, and a codec. Without it an actor, a message, an exception and a codec have their
 * binary name, {@code "demo.Cart$Add"}, and a behaviour and a permitted type have their simple name.
 *
 * <p>When an actor is renamed and given its old name, stored reminders and deliveries of the messages nested in it remain
 * readable. Cluster nodes identify a message only by its own stable name, so for a rolling upgrade, give each nested
 * message its old binary name as well.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.FIELD, ElementType.RECORD_COMPONENT})
public @interface StableName {
    /**
     * The name. It is not empty, does not begin with {@code @}, and is unique in its record, enum, sealed type or
     * actor.
     */
    String value();
}
