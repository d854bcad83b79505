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
 * @param partitionBy the declared partition key, or an empty string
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
        String partitionBy,
        int batchSize,
        List<Emitter> emitters,
        List<Handler> handlers,
        List<Method> resets,
        List<Event> events,
        boolean resolved) {
    public static final ClassName CONNECTION = ClassName.get("java.sql", "Connection");
    public static final ClassName LOGGED = ClassName.get("dev.casty.stream", "Logged");
    public static final int MAX_BATCH_SIZE = 1_000;

    /** The value of {@code Projection.EMITTER}. */
    private static final String BY_EMITTER = "<emitter>";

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
     * @param key what it offers as the partition key
     */
    public record Event(
            ClassName name, String stableName, List<Handler> handlers, boolean isIgnored, boolean isVisible, Key key) {}

    /** Where the partition key of an event comes from, or why it has none. */
    public enum Key {
        /** All of its emitters are keyed under the key's name. */
        EMITTER,
        COMPONENT,
        MISSING,
        /** An emitter is keyed under the key's name, but not by a single value that a component could equal. */
        COMPOSITE,
        UNSUPPORTED_TYPE,
        SENSITIVE
    }

    /** Returns whether {@link #partitionBy} names a key. */
    public boolean hasNamedKey() {
        return !partitionBy.isEmpty() && !partitionBy.equals(BY_EMITTER);
    }

    public static boolean isConnection(Parameter parameter) {
        return parameter.type().equals(CONNECTION);
    }
}
