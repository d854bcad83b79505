package dev.casty.lint.source;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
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
    private static final String METHOD_REF = "dev.casty.spi.MethodRef";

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

    /** Returns the ref class of an actor. A compile error may leave the actor without one. */
    public static Optional<RefClass> ofActor(Elements elements, TypeElement actor) {
        return named(elements, actor, ActorRefs.refOf(actor));
    }

    /** Returns the ref class with a qualified name in the module of {@code neighbor}. */
    static Optional<RefClass> named(Elements elements, Element neighbor, String name) {
        return Optional.ofNullable(elements.getTypeElement(elements.getModuleOf(neighbor), name))
                .flatMap(each -> of(each.asType()));
    }

    /** Returns the ref with operations that declares a member, directly or in one of its inner classes. */
    static Optional<RefClass> withOperationsAround(Element member) {
        var outermost = member;
        while (outermost.getEnclosingElement() instanceof TypeElement outer) {
            outermost = outer;
        }
        return of(outermost.asType()).filter(RefClass::hasOperations);
    }

    /** Returns whether a method of a ref with operations returns one of the ref's inner classes. */
    static boolean isSelector(Element member) {
        return member instanceof ExecutableElement method
                && withOperationsAround(method)
                        .filter(ref -> Names.of(method.getReturnType()).startsWith(ref.name() + "."))
                        .isPresent();
    }

    /** Returns the operation that a method of a ref, or of one of its inner classes, calls. */
    public static Optional<Operation> operationOf(Element member) {
        return member instanceof ExecutableElement method
                ? withOperationsAround(method)
                        .flatMap(ref -> ref.operation(method.getSimpleName(), parameterTypes(method)))
                : Optional.empty();
    }

    public String name() {
        return element.getQualifiedName().toString();
    }

    public boolean hasOperations() {
        return Names.is(element.asType(), METHOD_REF);
    }

    /** Returns the operation with a signature. The name is not enough, because the ref may overload it. */
    Optional<Operation> operation(CharSequence name, List<TypeMirror> arguments) {
        return oneWayMethods()
                .filter(each -> each.getSimpleName().contentEquals(name)
                        && classNames(parameterTypes(each)).equals(classNames(arguments)))
                .flatMap(each -> withRecord(each).stream())
                .findFirst();
    }

    Stream<Operation> operations() {
        return oneWayMethods().flatMap(each -> withRecord(each).stream());
    }

    /** The class that {@code send()} returns has a method for each operation, and otherwise only {@code send}. */
    private Stream<ExecutableElement> oneWayMethods() {
        return element.getInterfaces().stream()
                .filter(each -> Names.of(each).equals(METHOD_REF))
                .flatMap(each -> ((DeclaredType) each).getTypeArguments().stream())
                .flatMap(each ->
                        ElementFilter.methodsIn(
                                ((DeclaredType) each).asElement().getEnclosedElements())
                                .stream())
                .filter(each -> !each.getSimpleName().contentEquals("send"));
    }

    /** A record has the capitalized name of its operation, with underscores appended if it would hide a class. */
    private Optional<Operation> withRecord(ExecutableElement method) {
        var name = method.getSimpleName().toString();
        int first = name.codePointAt(0);
        var record = name().replaceFirst("Ref$", "Op.")
                + Character.toString(Character.toUpperCase(first))
                + name.substring(Character.charCount(first));
        return acceptedTypes().stream()
                .filter(each -> Names.of(each).startsWith(record)
                        && Names.of(each).substring(record.length()).matches("_*"))
                .min(Comparator.comparing(Names::of))
                .map(each -> new Operation(method, (TypeElement) ((DeclaredType) each).asElement()));
    }

    private static List<TypeMirror> parameterTypes(ExecutableElement method) {
        return method.getParameters().stream().map(Element::asType).toList();
    }

    private static List<String> classNames(List<TypeMirror> types) {
        return types.stream()
                .map(each -> each.getKind() == TypeKind.DECLARED
                        ? Names.of(each)
                        : each.getKind().name())
                .toList();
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
        var name = name().replaceFirst("Ref$", "Dispatch");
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
                        && each.getParameters().size() == 1
                        && !isSelector(each));
    }

    private static TypeMirror messageOf(ExecutableElement method) {
        return method.getParameters().getFirst().asType();
    }
}
