package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Addresses the actors of a class by a typed key instead of spawning them by name. A keyed actor always exists: a
 * message activates it, and it is passivated when idle. Orleans calls this a virtual actor.
 *
 * <pre>
 * &#64;Actor &#64;Durable &#64;Keyed("cart")
 * final class Cart {
 *     Cart(CustomerId customer, &#64;Provided Bank bank) { ... }
 * }
 *
 * CartRef cart = CartRef.of(system, customer);
 * </pre>
 *
 * <p>The class must have one constructor, whose parameters without {@link Provided} form the key. They may be strings,
 * integers, UUIDs, enums and records of these. The generated ref gets the method {@code of}, and for a {@link Durable}
 * class also {@code find} and {@code all}.
 *
 * <p>A ref to a keyed actor never dies. After the actor has stopped, has deleted its state or was given up by its
 * supervision, the next message starts it again. In a cluster, a key identifies the same actor on every node.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Keyed {

    /**
     * The prefix of the actors' names, which is followed by a hyphen and the key, as in {@code cart-ada}. It consists
     * of up to 64 ASCII letters, digits, dots, underscores and hyphens, and starts with a letter. States are stored
     * under their names, so it must never change.
     */
    String value();

    /**
     * How long an actor stays in memory after its last message, such as {@code "30s"} or {@code "1h"}; must be
     * positive. A durable actor is then passivated. Any other actor stops, and starts empty with its next message.
     *
     * <p>A durable actor, or one without any state, may leave sooner if the memory budget is full. If the class has an
     * {@link OnStop} hook or this time is longer than the default, that happens only as a last resort, when such actors
     * take about half of the heap.
     */
    String idle() default "10m";
}
