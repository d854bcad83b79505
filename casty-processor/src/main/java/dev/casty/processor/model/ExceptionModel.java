package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Origin;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes an exception that an actor may throw and that can be recreated for a caller on another node.
 *
 * @param stableName the name that identifies the exception class on the wire
 * @param arguments the constructor's arguments in order; empty if a custom codec creates the exception
 */
public record ExceptionModel(ClassName name, String stableName, List<Argument> arguments) {
    public ExceptionModel {
        arguments = List.copyOf(arguments);
    }

    /**
     * An entry of the actor's {@code refusals}.
     *
     * @param classes the classes of its instances that are known to exist: the class itself unless it is abstract, and
     *     the permitted subclasses of a sealed class
     */
    public record Refusal(ClassName name, Origin origin, Kind kind, List<ClassName> classes) {
        /** Whether the class can be a refusal, or why not. */
        public enum Kind {
            VALID,
            /** It doesn't extend {@code RuntimeException}. */
            CHECKED,
            /** It includes failures of Casty itself. */
            TOO_GENERAL,
            /** Generated code can't access it. */
            HIDDEN
        }
    }

    /**
     * A method that throws a declared refusal after a change that is not rolled back.
     *
     * @param change what the method does first, such as "changes balance"
     * @param isDurable whether the actor is durable, in which case the change is to a field that is not persisted
     */
    public record LateRefusal(String method, String change, boolean isDurable, Origin origin) {}

    /** An argument of the exception's constructor. */
    public sealed interface Argument {}

    /**
     * An argument that is read from the original exception.
     *
     * @param name the field's name, or {@code message} for the detail message
     * @param access the member that returns the value, such as {@code item()}
     */
    public record Part(String name, TypeName type, String access) implements Argument {}

    /** The exception's cause. */
    public record Cause() implements Argument {}

    /** Returns the arguments that are serialized, which is all of them except the cause. */
    public List<Part> parts() {
        return arguments.stream()
                .flatMap(each -> each instanceof Part part ? Stream.of(part) : Stream.empty())
                .toList();
    }
}
