package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.Nullability;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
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
        return type(type).filter(compilation::isSource).map(Origin::of);
    }

    /** Returns the position of the field, component or constant with a matching stable name, if it is in source. */
    public Optional<Origin> position(String type, Predicate<String> stableName) {
        return type(type).filter(compilation::isSource).stream()
                .flatMap(each -> each.getEnclosedElements().stream())
                .filter(each -> each.getKind().isField() && stableName.test(StableNames.of(each)))
                .findFirst()
                .map(Origin::of);
    }

    /** Returns the strings in one of Casty's annotations on a type. */
    public Set<String> annotationValues(String type, String annotation) {
        return type(type).stream()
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
        return type(type).stream()
                .anyMatch(declared -> ElementFilter.fieldsIn(declared.getEnclosedElements()).stream()
                        .filter(field -> StableNames.of(field).equals(component))
                        .anyMatch(field -> !Annotations.isNullable(field) && mayCheck(declared, field)));
    }

    /** Returns what a Kotlin class declares about null for the property with a stable name, declared or inherited. */
    public Nullability nullability(String type, String property) {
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
        return Stream.concat(sources, classPath).flatMap(Declarations::withNested);
    }

    /** Returns whether an actor declares that another class may have its names. */
    public boolean mayShareNames(String actor) {
        return type(actor).filter(StableNames::mayBeShared).isPresent();
    }
}
