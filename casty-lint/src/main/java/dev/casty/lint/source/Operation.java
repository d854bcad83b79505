package dev.casty.lint.source;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;

/**
 * An operation of an actor with {@code methods = true}. It is read from the generated classes, which are also available
 * if the actor was compiled earlier.
 *
 * @param method one of the ref's methods for the operation, whose parameters are the arguments
 * @param message the generated record that carries the arguments
 */
public record Operation(ExecutableElement method, TypeElement message) {
    private static final String MARKER = "dev.casty.spi.Operation";

    /** Returns whether a class is the record of an operation, or the interface of such records. */
    public static boolean isMessage(Element type) {
        return Names.is(type.asType(), MARKER);
    }

    /** Returns the operation whose arguments a type carries. */
    public static Optional<Operation> ofMessage(Elements elements, TypeMirror type) {
        if (!Names.is(type, MARKER)) {
            return Optional.empty();
        }
        var message = ((DeclaredType) type).asElement();
        return RefClass.named(elements, message, Names.ofOwner(message).replaceFirst("Op$", "Ref")).stream()
                .flatMap(RefClass::operations)
                .filter(each -> each.message().equals(message))
                .findFirst();
    }

    /** Returns the actor's parameters for the record of an operation, which doesn't repeat their annotations. */
    static Stream<VariableElement> declaredParametersOf(Element message) {
        if (!isMessage(message) || !(message.getEnclosingElement() instanceof TypeElement sealedInterface)) {
            return Stream.empty();
        }
        return actorOf(sealedInterface)
                .flatMap(Operation::methodsIn)
                .filter(each -> each.getSimpleName()
                        .toString()
                        .equalsIgnoreCase(message.getSimpleName().toString()))
                .flatMap(each -> each.getParameters().stream());
    }

    private static Stream<Element> actorOf(TypeElement sealedInterface) {
        return sealedInterface.getInterfaces().stream()
                .flatMap(each -> ((DeclaredType) each).getTypeArguments().stream())
                .map(actor -> ((DeclaredType) actor).asElement());
    }

    /** Includes the methods of nested classes, which may be behaviors. */
    private static Stream<ExecutableElement> methodsIn(Element type) {
        return type.getEnclosedElements().stream()
                .flatMap(each -> each instanceof ExecutableElement method ? Stream.of(method) : methodsIn(each));
    }

    /** Returns the name for a diagnostic, such as {@code Cart.add}. */
    public String label() {
        return actorOf(sealedInterface())
                .map(actor -> actor.getSimpleName() + "." + method.getSimpleName())
                .findFirst()
                .orElseThrow();
    }

    /** Returns a call for a help text, such as {@code add(...)}. */
    public String call() {
        return method.getSimpleName() + arguments();
    }

    /** Returns the record's name as a user writes it, such as {@code CartOp.Add}. */
    public String messageName() {
        return sealedInterface().getSimpleName() + "." + message.getSimpleName();
    }

    /** Returns the creation of the record for a help text, such as {@code new CartOp.Add(...)}. */
    public String creation() {
        return "new " + messageName() + arguments();
    }

    private TypeElement sealedInterface() {
        return (TypeElement) Objects.requireNonNull(message.getEnclosingElement());
    }

    private String arguments() {
        return method.getParameters().isEmpty() ? "()" : "(...)";
    }
}
