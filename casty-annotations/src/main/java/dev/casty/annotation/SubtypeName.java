package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the name of a class as a permitted subtype of a sealed type, if that must differ from its {@link StableName}.
 *
 * <p>A message or an event that is also serialized as a value of its sealed type has two default names. After a rename,
 * it needs both to stay compatible with the older nodes of a rolling upgrade:
 *
 * <pre>{@code @StableName("shop.Account$Paid") @SubtypeName("Paid") record Paid(long cents) implements Event {}}</pre>
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface SubtypeName {
    /** The name. It must not be empty or start with {@code @}, and must be unique within the sealed type. */
    String value();
}
