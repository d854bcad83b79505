package dev.casty.lint.source;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/**
 * The generated ref class of an actor. Its methods list the messages and replies that the processor has resolved from
 * all behaviors and inherited handlers, and they are also available if the actor was compiled earlier.
 */
public record RefClass(TypeElement element) {
    /** A message class and the type of its reply, which is {@code void} if the message is only acknowledged. */
    public record Message(TypeMirror type, TypeMirror reply) {}

    /** Returns the ref class that a type denotes, or empty for {@code ActorRef}, a union and any other type. */
    public static Optional<RefClass> of(TypeMirror type) {
        return type.getKind() == TypeKind.DECLARED
                        && ((DeclaredType) type).asElement() instanceof TypeElement element
                        && Names.of(element.getSuperclass()).equals("dev.casty.spi.GeneratedRef")
                ? Optional.of(new RefClass(element))
                : Optional.empty();
    }

    /** Returns the actor's message classes, and the sealed types whose subtypes it all accepts. */
    public List<TypeMirror> acceptedTypes() {
        return methodsWithMessage("send").map(RefClass::messageOf).toList();
    }

    /** Returns the actor's messages. */
    public List<Message> messages() {
        return methodsWithMessage("ask")
                .map(each -> new Message(messageOf(each), each.getReturnType()))
                .toList();
    }

    /** Returns the actor's class. Only the generated descriptor names it: {@code extends ActorType<Cart, CartRef>}. */
    public Optional<TypeElement> actor(Elements elements) {
        var name = element.getQualifiedName().toString().replaceFirst("Ref$", "Dispatch");
        return elements.getAllTypeElements(name).stream()
                .map(TypeElement::getSuperclass)
                .filter(each -> Names.of(each).equals("dev.casty.spi.ActorType"))
                .map(each -> ((DeclaredType) each).getTypeArguments())
                .filter(each -> each.size() == 2 && of(each.getLast()).equals(Optional.of(this)))
                .map(List::getFirst)
                .filter(each -> each.getKind() == TypeKind.DECLARED)
                .map(each -> (TypeElement) ((DeclaredType) each).asElement())
                .findFirst();
    }

    private Stream<ExecutableElement> methodsWithMessage(String name) {
        return ElementFilter.methodsIn(element.getEnclosedElements()).stream()
                .filter(each -> each.getSimpleName().contentEquals(name)
                        && each.getParameters().size() == 1);
    }

    private static TypeMirror messageOf(ExecutableElement method) {
        return method.getParameters().getFirst().asType();
    }
}
