package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter of an actor's constructor for dependency injection. Use it for objects that belong to one process,
 * such as a client, a repository or a clock. The parameter is omitted from {@code spec(...)} and is never serialized;
 * each process registers its own value when it builds its system.
 *
 * <pre>{@code
 * Payment(String account, @Provided Bank bank) { ... }
 *
 * var system = ActorSystem.builder().provide(Bank.class, new HttpBank(url)).build();
 * var payment = system.actor("payment-7", PaymentRef.spec("DE02"));
 * }</pre>
 *
 * <p>The dependency is injected whenever an instance is created: on the first spawn, after a restart, on reactivation
 * and on another node. If none is registered, a {@code @Nullable} parameter receives null and an {@code Optional}
 * parameter is empty. For any other parameter, spawning the actor throws an {@code IllegalArgumentException}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface Provided {
    /**
     * A qualifier that selects one of several dependencies of the same type. By default, the dependency that was
     * registered without a name is injected.
     */
    String value() default "";
}
