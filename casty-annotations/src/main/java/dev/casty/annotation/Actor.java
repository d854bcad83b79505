package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class as an actor. Each instance has its own state and handles one message at a time.
 *
 * <p>For {@code @Actor class Cart}, the annotation processor generates two classes with the same package and
 * visibility: {@code CartRef}, which sends messages to the actor, and {@code CartContext}, through which the actor
 * manages its children, timers and behaviors. For a nested class {@code Outer.Cart} they are named
 * {@code Outer_CartRef} and {@code Outer_CartContext}. Use {@link Prefix} to choose other names.
 *
 * <p>The class must be concrete, must not have type parameters, and must be static if it is nested. For each
 * non-private constructor there is a {@code CartRef.spec(…)} method with the same parameters, except those annotated
 * with {@link Provided}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Actor {
    /**
     * The message types that the actor accepts, which form a closed protocol. Each of them must have a handler in the
     * base behavior and in every nested {@code Behavior}; otherwise the class does not compile. A sealed type stands
     * for all of its permitted subtypes.
     *
     * <p>If omitted, the actor accepts the message types of its {@link On} methods.
     */
    Class<?>[] value() default {};

    /**
     * Whether callers invoke the actor by method. Each plain {@link On} method of the class is then an
     * <i>operation</i>, and the ref has a method with the same name and arguments:
     *
     * <pre>{@code
     * cart.add("tea", 2);          // waits for the handler, even if it is void
     * cart.send().add("tea", 2);   // one-way
     * cart.askAsync().total();     // returns a CompletableFuture
     * }</pre>
     *
     * <p>An operation travels as a generated record, such as {@code CartOp.Add}, which timers, reminders, calls and
     * fakes take like any other message. The names of the method and of its parameters are therefore stored; see
     * {@link StableName}. Each nested {@code Behavior} must repeat every operation, or have a fallback with
     * {@code @On(CartOp.class)}.
     *
     * <p>To handle a message class in such an actor, name it in the annotation, as in {@code @On(Paid.class)}. Inherited
     * handlers keep their meaning.
     */
    boolean methods() default false;

    /**
     * The exceptions with which the actor's handlers refuse a message. Each must be unchecked and serializable, and
     * stands for its subclasses too.
     *
     * <p>A refusal is an answer rather than a failure: it is not retried or logged as an error, and supervision is not
     * involved. The caller gets the exception itself, not an {@code ActorFailedException}. If a handler of a durable
     * actor throws a refusal, its changes and effects are rolled back. A blocking ask, the messages sent before it and
     * a call to another system stay done. The instance is kept, unless it may hold derived state because it has a
     * {@link SaveState} method or unpersisted fields other than constructor arguments. Any other actor has no committed
     * state to return to, so it must refuse before it changes anything.
     *
     * <p>An exception from a hook, a continuation or an {@code @OnResult} method is always a failure.
     */
    Class<? extends Throwable>[] refusals() default {};

    /** Has no effect. Any value but 3 is a compile error. */
    int defaults() default 3;

    /**
     * The role that a cluster node needs in order to host this class, such as {@code "gpu"}: up to 63 ASCII letters,
     * digits, dots, underscores and hyphens. A node that declares no roles has only {@code "main"}, and a single
     * process has every role.
     *
     * <p>A class with another role than {@code "main"} must not be {@link Durable}, and its messages, replies and
     * constructor arguments must be serializable.
     */
    String role() default "main";
}
