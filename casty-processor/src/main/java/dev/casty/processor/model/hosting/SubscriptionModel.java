package dev.casty.processor.model.hosting;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Visibility;
import java.util.List;

/**
 * One value of a {@code @Subscribes} annotation.
 *
 * @param ref the emitter's ref class
 * @param visibility the effective visibility of the emitter
 * @param problem why the class can't be subscribed to, or an empty string
 * @param ignored the classes in the subscriber's {@code @Ignores} that cover any of the events
 * @param unhandled the events that the subscriber neither handles nor ignores
 */
public record SubscriptionModel(
        TypeName emitter,
        TypeName ref,
        Visibility visibility,
        String problem,
        List<ClassName> ignored,
        List<ClassName> unhandled,
        Origin origin) {
    public static SubscriptionModel invalid(TypeName emitter, String problem, Origin origin) {
        return new SubscriptionModel(emitter, emitter, Visibility.PUBLIC, problem, List.of(), List.of(), origin);
    }
}
