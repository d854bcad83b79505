package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Persists an actor's state, so that it survives a crash or a restart of the process. The state consists of the current
 * behaviors and of every field that is not static, {@code transient} or {@linkplain #exclude excluded}. To persist
 * something other than the fields, use {@link SaveState}.
 *
 * <p>The annotation processor checks that every field can be serialized and restored:
 *
 * <ul>
 *   <li>A {@code final} field with the same name and type as a constructor parameter is not persisted, because the
 *       constructor sets it again. If it is a collection, the elements that the actor adds are therefore lost.
 *   <li>Any other {@code final} collection is refilled in place.
 *   <li>Any other {@code final} or private field is a compile error.
 *   <li>A behavior is recreated through its constructor, so each of its fields must either match a constructor
 *       parameter by name and type, or be {@code transient}.
 * </ul>
 *
 * <p>This annotation is not inherited.
 *
 * <p>The state is stored in the system's journal under the actor's path, so a durable actor needs a name and a system
 * with a journal. The changes of one handler are committed atomically, and are rolled back if the handler fails.
 * Replies and outgoing messages are held until the changes that precede them are durable. A blocking ask releases the
 * handler's earlier sends before its change is committed.
 *
 * <p>Keep side effects out of the constructor, because Casty may create additional instances to examine the initial
 * values.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Durable {
    /**
     * The names of fields that are not persisted, such as caches. Naming a field that doesn't exist is a compile error.
     */
    String[] exclude() default {};
}
