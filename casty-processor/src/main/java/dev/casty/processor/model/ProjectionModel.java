package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Parameter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A class with {@code @Projection}.
 *
 * @param handlers its {@code @On} methods
 * @param resets its {@code @OnRebuild} methods
 * @param events the event classes of all emitters, subclasses first
 * @param resolved whether all types that it mentions are known
 */
public record ProjectionModel(
        Declaration declaration,
        ClassName projector,
        String name,
        int partitions,
        List<Emitter> emitters,
        List<Handler> handlers,
        List<Method> resets,
        List<Event> events,
        boolean resolved) {
    public static final ClassName CONNECTION = ClassName.get("java.sql", "Connection");
    public static final ClassName LOGGED = ClassName.get("dev.casty.stream", "Logged");

    /** A class that the annotation lists. */
    public record Emitter(ClassName name, String stableName, boolean isLogged) {}

    /**
     * A handler.
     *
     * @param event the event type that it takes, or null unless it has exactly one parameter besides the connection
     * @param isWrapped whether it takes a {@code Logged} event
     */
    public record Handler(Method method, @Nullable TypeName event, boolean isWrapped) {}

    /**
     * An event class.
     *
     * @param handlers the most specific handlers that take it
     */
    public record Event(ClassName name, List<Handler> handlers, boolean isIgnored, boolean isVisible) {}

    public static boolean isConnection(Parameter parameter) {
        return parameter.type().withoutAnnotations().equals(CONNECTION);
    }
}
