package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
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
