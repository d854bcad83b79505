package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.Nullability;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinArguments;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.handler.OperationReader;
import dev.casty.processor.read.handler.OperationReader.DeclaredOperation;
import dev.casty.processor.read.type.TypeReader;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** Looks up what the schema checks need to know about declarations. Types are given by their binary names. */
public record SchemaDeclarations(Compilation compilation) {
    private static final ClassName COMPARABLE = ClassName.get(Comparable.class);

    /** Returns the class with a binary name, ignoring any type arguments. */
    private Optional<TypeElement> type(String name) {
        int end = name.indexOf('<');
        var canonicalName = (end < 0 ? name : name.substring(0, end)).replace('$', '.');
        return compilation.find(canonicalName);
    }

    /** Returns the position of a class, if it is compiled from source. */
    public Optional<Origin> position(String type) {
        return declaration(type).filter(compilation::isSource).map(Origin::of);
    }

    /** Returns the operation that a record is generated for in this compilation. */
    private Optional<DeclaredOperation> operation(String type) {
        return actorInCompilation(type).flatMap(actor -> operation(actor, type));
    }

    private Optional<TypeElement> actorInCompilation(String type) {
        int dot = type.lastIndexOf('.');
        int dollar = type.indexOf('$', dot + 1);
        return Optional.of(type)
                .filter(_ -> dollar > dot + 1)
                .map(_ -> ClassName.get(type.substring(0, Math.max(0, dot)), type.substring(dot + 1, dollar)))
                .flatMap(compilation.names()::operationsOf)
                .flatMap(each -> compilation.find(each.owner().canonicalName()));
    }

    private Optional<DeclaredOperation> operation(TypeElement actor, String type) {
        return new OperationReader(compilation, new TypeReader(compilation, actor), actor)
                .declared().stream()
                        .filter(each ->
                                each.operation().record().reflectionName().equals(type))
                        .findFirst();
    }

    /** Returns the actor that a record belongs to, even if the actor is already compiled. */
    private Optional<TypeElement> actorOfOperation(String type) {
        return actorInCompilation(type).or(() -> type(type).flatMap(Operations::actorOf));
    }

    private Optional<VariableElement> argument(TypeElement actor, String type, String stableName) {
        return operation(actor, type).stream()
                .flatMap(each -> each.arguments().stream())
                .filter(each -> StableNames.of(each).equals(stableName))
                .findFirst();
    }

    private KotlinArguments kotlinArguments(TypeElement actor) {
        return new KotlinArguments(compilation.elements(), actor);
    }

    /** Returns whether a type is the record of an operation. */
    public boolean isOperation(String type) {
        return actorOfOperation(type).isPresent();
    }

    /** Returns what the user has written for a type: the method of an operation, or else the class. */
    private Optional<Element> declaration(String type) {
        return operation(type).<Element>map(DeclaredOperation::method).or(() -> type(type));
    }

    private Stream<? extends Element> parts(String type) {
        return operation(type)
                .<Stream<? extends Element>>map(each -> each.arguments().stream())
                .orElseGet(() -> type(type).stream()
                        .flatMap(each -> each.getEnclosedElements().stream())
                        .filter(each -> each.getKind().isField()));
    }

    /** Returns the position of the field, component, argument or constant with a matching stable name, if it is in source. */
    public Optional<Origin> position(String type, Predicate<String> stableName) {
        return parts(type)
                .filter(each -> compilation.isSource(each) && stableName.test(StableNames.of(each)))
                .findFirst()
                .map(Origin::of);
    }

    /** Returns the strings in one of Casty's annotations on a type. */
    public Set<String> annotationValues(String type, String annotation) {
        return declaration(type).stream()
                .flatMap(each -> Annotations.texts(each, KnownTypes.annotation(annotation)))
                .collect(Collectors.toSet());
    }

    /** Returns whether a type is known not to implement {@link Comparable}. */
    public boolean lacksNaturalOrder(String type) {
        return type(type)
                .filter(each -> !TypeHierarchy.of(each).contains(COMPARABLE))
                .isPresent();
    }

    /** Returns whether a type's constructor may throw if it is given null or zero for a component. */
    public boolean mayRejectMissing(String type, String component) {
        var actor = actorOfOperation(type);
        if (actor.isPresent()) {
            // The record accepts anything, but the Kotlin function that gets its components may not.
            return argument(actor.get(), type, component)
                    .filter(kotlinArguments(actor.get())::needsValue)
                    .isPresent();
        }
        return type(type).stream()
                .anyMatch(declared -> ElementFilter.fieldsIn(declared.getEnclosedElements()).stream()
                        .filter(field -> StableNames.of(field).equals(component))
                        .anyMatch(field -> !Annotations.isNullable(field) && mayCheck(declared, field)));
    }

    /** Returns what Kotlin declares about null for the argument, or the own or inherited property, with a stable name. */
    public Nullability nullability(String type, String property) {
        var actor = actorOfOperation(type);
        if (actor.isPresent()) {
            return argument(actor.get(), type, property)
                    .map(kotlinArguments(actor.get())::nullability)
                    .orElse(Nullability.UNKNOWN);
        }
        return type(type).stream()
                .flatMap(each -> TypeHierarchy.of(each).instanceFields())
                .filter(each -> !each.getModifiers().contains(Modifier.TRANSIENT)
                        && StableNames.of(each).equals(property))
                .findFirst()
                .map(KotlinClass::nullability)
                .orElse(Nullability.UNKNOWN);
    }

    private boolean mayCheck(TypeElement type, Element field) {
        if (KotlinClass.isKotlin(type)) {
            return !field.asType().getKind().isPrimitive(); // Kotlin inserts null checks
        }
        return type.getKind() != ElementKind.RECORD
                || ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                        .noneMatch(each -> compilation.elements().getOrigin(each) == Elements.Origin.MANDATED);
    }

    /**
     * Returns the binary names of the actors with a stable name. That of a saga may not have been generated yet.
     *
     * @param related types whose top-level classes are searched in addition to this compilation's sources. Listing
     *     whole packages instead would make javac compile unrelated files on the source path
     */
    public List<String> actorsNamed(String stableName, Collection<String> related) {
        return candidates(related)
                .filter(each -> Annotations.has(each, KnownTypes.ACTOR) || Sagas.isSaga(each))
                .filter(each -> Sagas.stableName(each).equals(stableName))
                .map(Sagas::binaryName)
                .distinct()
                .toList();
    }

    /** Returns whether a projection has this name. It searches the same classes as {@link #actorsNamed}. */
    public boolean hasProjection(String name, Collection<String> related) {
        return candidates(related)
                .flatMap(each -> Annotations.texts(each, KnownTypes.annotation("Projection")))
                .anyMatch(name::equals);
    }

    private Stream<TypeElement> candidates(Collection<String> related) {
        var sources = compilation.sources().stream().flatMap(each -> compilation.find(each).stream());
        var classPath = related.stream().flatMap(each -> type(each.replaceFirst("\\$.*", "")).stream());
        return Stream.concat(
                        sources, classPath.map(each -> Operations.actorOf(each).orElse(each)))
                .flatMap(Declarations::withNested);
    }

    /** Returns whether an actor declares that another class may have its names. */
    public boolean mayShareNames(String actor) {
        return type(actor).filter(StableNames::mayBeShared).isPresent();
    }
}
