package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.HiddenOverload;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.NestedBehaviors;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.type.TypeReader;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Finds the annotated methods that javac withholds from annotation processors. An unresolved type equals every other, so
 * after {@code start(CartContext)} javac silently drops {@code start(Start)} as a duplicate. The method is back in the
 * round in which the type exists. Until then, only the source text shows it.
 */
public final class HiddenOverloadReader {
    private static final List<String> PACKAGES =
            List.of("dev.casty.annotation.", "dev.casty.schedule.", "dev.casty.topic.");

    private final Compilation compilation;
    private final TypeElement type;

    /** The methods with one name in one class, as javac presents them and as the source declares them. */
    private record Overloads(TypeElement owner, List<ExecutableElement> visible, List<SourceMember> declared) {}

    /** Takes an actor, a saga or a projection. */
    public HiddenOverloadReader(Compilation compilation, TypeElement type) {
        this.compilation = compilation;
        this.type = type;
    }

    public List<HiddenOverload> read() {
        return incomplete().map(this::describe).toList();
    }

    /** Defers the class if a later round reveals its hidden methods. A ref or a context may depend on those methods. */
    void await(TypeReader types) {
        incomplete()
                .flatMap(each -> each.visible().stream())
                .forEach(method -> unresolvedIn(method).forEach(each -> types.read(each, method)));
    }

    private Stream<Overloads> incomplete() {
        return Stream.concat(Stream.of(type), NestedBehaviors.of(type).stream())
                .flatMap(each -> TypeHierarchy.of(each).classes().stream())
                .distinct()
                .filter(compilation::isSource)
                .flatMap(this::overloadsIn)
                .filter(this::lacksAnnotatedMethod);
    }

    private Stream<Overloads> overloadsIn(TypeElement owner) {
        var methods = ElementFilter.methodsIn(owner.getEnclosedElements());
        var names = methods.stream()
                .filter(each -> unresolvedIn(each).findAny().isPresent())
                .map(each -> each.getSimpleName().toString())
                .distinct()
                .toList();
        if (names.isEmpty()) {
            return Stream.empty();
        }
        var members = SourceMember.ofClass(
                compilation.names().sourceFiles().tokensOf(owner),
                ClassName.get(owner).simpleNames());
        return names.stream()
                .map(name -> new Overloads(
                        owner,
                        methods.stream()
                                .filter(each -> each.getSimpleName().contentEquals(name))
                                .toList(),
                        members.stream()
                                .filter(each -> each.isMethod() && each.name().equals(name))
                                .toList()));
    }

    private boolean lacksAnnotatedMethod(Overloads overloads) {
        return overloads.declared().size() > overloads.visible().size()
                && overloads.declared().stream().filter(this::isAnnotated).count()
                        > overloads.visible().stream().filter(this::isAnnotated).count();
    }

    private boolean isAnnotated(SourceMember method) {
        return method.annotations().stream().anyMatch(each -> isCastyAnnotation(each.simpleName()));
    }

    private boolean isAnnotated(ExecutableElement method) {
        return method.getAnnotationMirrors().stream()
                .map(each ->
                        each.getAnnotationType().asElement().getSimpleName().toString())
                .anyMatch(this::isCastyAnnotation);
    }

    private boolean isCastyAnnotation(String simpleName) {
        return PACKAGES.stream()
                .anyMatch(each -> compilation.find(each + simpleName).isPresent());
    }

    private HiddenOverload describe(Overloads overloads) {
        var cause = overloads.visible().stream()
                .filter(each -> unresolvedIn(each).findAny().isPresent())
                .findFirst()
                .orElseThrow();
        return new HiddenOverload(
                overloads.owner().getSimpleName() + "." + cause.getSimpleName(),
                unresolvedIn(cause)
                        .findFirst()
                        .orElseThrow()
                        .asElement()
                        .getSimpleName()
                        .toString(),
                lacksOperation(overloads),
                Origin.of(cause));
    }

    private static boolean lacksOperation(Overloads overloads) {
        long declared = overloads.declared().stream()
                .flatMap(each -> each.annotations().stream())
                .filter(each -> each.simpleName().equals("On") && !each.hasArguments())
                .count();
        return Declarations.withEnclosing(overloads.owner()).anyMatch(Operations::areEnabledIn)
                && declared
                        > overloads.visible().stream()
                                .filter(Operations::isDeclaredAsOne)
                                .count();
    }

    private static Stream<DeclaredType> unresolvedIn(ExecutableElement method) {
        return method.getParameters().stream()
                .map(each -> elementType(each.asType()))
                .filter(each -> each.getKind() == TypeKind.ERROR)
                .map(DeclaredType.class::cast);
    }

    private static TypeMirror elementType(TypeMirror type) {
        return type instanceof ArrayType array ? elementType(array.getComponentType()) : type;
    }
}
