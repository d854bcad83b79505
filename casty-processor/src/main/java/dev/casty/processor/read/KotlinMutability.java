package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.metadata.ClassMetadata;
import dev.casty.processor.read.metadata.ClassMetadata.Kind;
import dev.casty.processor.read.metadata.ClassMetadata.Property;
import dev.casty.processor.read.metadata.ClassMetadata.Trait;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/**
 * Decides from declarations whether a value of a Kotlin type can be modified in place. kapt's stubs have no function
 * bodies, so the processor can't tell whether a handler does modify it.
 */
final class KotlinMutability {
    private static final Pattern MUTABLE = Pattern.compile("kotlin\\.(\\w*Array|collections\\.(Mutable.*|ArrayDeque))"
            + "|java\\.(lang\\.String(Builder|Buffer)|util\\.(BitSet|Date|Calendar))"
            + "|(java\\.util\\.concurrent\\.atomic|kotlin\\.concurrent\\.atomics)\\..*");

    /** The library types that are read-only, but hold values of their type arguments. */
    private static final Pattern READ_ONLY_CONTAINER =
            Pattern.compile("kotlin\\.(collections\\..*|Pair|Triple|Lazy)|java\\.util\\.Optional");

    /** The private fields of other library classes, such as the hash code of a string, are only caches. */
    private static final Pattern LIBRARY = Pattern.compile("(java|javax|kotlin)\\..*");

    private static final Set<ClassName> COLLECTIONS = Set.of(ClassName.get(Collection.class), ClassName.get(Map.class));
    private static final Set<ClassName> REFS = Set.of(KnownTypes.ACTOR_REF, KnownTypes.UNION_REF);

    private final Compilation compilation;
    private final Set<String> seen = new HashSet<>();

    private KotlinMutability(Compilation compilation) {
        this.compilation = compilation;
    }

    /** Returns why a value can be modified, such as {@code "Tally.count is a var"}; empty if it can't. */
    static Optional<String> reason(Compilation compilation, ClassMetadata.Type type) {
        return new KotlinMutability(compilation).ofType(type);
    }

    private Optional<String> ofType(ClassMetadata.Type type) {
        return ofClass(type.className())
                .or(() -> type.arguments().stream()
                        .filter(_ -> holdsArguments(type.className()))
                        .flatMap(each -> ofType(each).stream())
                        .findFirst());
    }

    /** A {@code Comparator<T>} or a function only uses its type argument. */
    private boolean holdsArguments(String name) {
        return READ_ONLY_CONTAINER.matcher(name).matches()
                || find(name)
                        .filter(_ -> !LIBRARY.matcher(name).matches())
                        .filter(each -> each.getKind() == ElementKind.RECORD
                                || KotlinClass.of(each).stream()
                                        .anyMatch(kotlin -> kotlin.is(Kind.DATA_CLASS)
                                                || kotlin.is(Kind.SEALED)
                                                || kotlin.stored().stream().anyMatch(it -> isGeneric(it.type()))))
                        .isPresent();
    }

    private static boolean isGeneric(ClassMetadata.Type type) {
        return type.className().isEmpty() || type.arguments().stream().anyMatch(KotlinMutability::isGeneric);
    }

    private Optional<String> ofClass(String name) {
        if (MUTABLE.matcher(name).matches() || (name.startsWith("java.") && isSubtype(name, COLLECTIONS))) {
            return Optional.of(name.substring(name.lastIndexOf('.') + 1) + " is a mutable type");
        }
        if (LIBRARY.matcher(name).matches() || isSubtype(name, REFS) || !seen.add(name)) {
            return Optional.empty();
        }
        return find(name).filter(each -> !isShared(each)).flatMap(this::ofMembers);
    }

    /** An object or enum constant belongs to the whole process rather than to one actor. */
    private static boolean isShared(TypeElement type) {
        return type.getKind() == ElementKind.ENUM
                || KotlinClass.of(type).filter(each -> each.is(Kind.OBJECT)).isPresent();
    }

    private Optional<String> ofMembers(TypeElement type) {
        var subclasses = KotlinClass.of(type).stream().flatMap(each -> each.metadata().sealedSubclasses().stream());
        var superclasses = TypeHierarchy.of(type).classes().stream()
                .skip(1)
                .filter(each -> !each.getKind().isInterface() || KotlinClass.isKotlin(each));
        return ofDeclared(type)
                .or(() ->
                        superclasses.flatMap(each -> ofInherited(each).stream()).findFirst())
                .or(() -> subclasses.flatMap(each -> ofClass(each).stream()).findFirst());
    }

    private Optional<String> ofInherited(TypeElement type) {
        var name = Compilation.qualifiedName(type);
        if (LIBRARY.matcher(name).matches()) {
            return type.getModifiers().contains(Modifier.ABSTRACT) ? Optional.empty() : ofClass(name);
        }
        return ofDeclared(type);
    }

    private Optional<String> ofDeclared(TypeElement type) {
        return KotlinClass.of(type)
                .map(kotlin -> properties(kotlin).flatMap(each -> ofProperty(type, each).stream()))
                .orElseGet(() -> ElementFilter.fieldsIn(type.getEnclosedElements()).stream()
                        .flatMap(each -> ofJavaField(type, each).stream()))
                .findFirst();
    }

    /** The properties of an interface or abstract class get their fields in a subclass. */
    private static Stream<Property> properties(KotlinClass kotlin) {
        boolean isAbstract = kotlin.element().getModifiers().contains(Modifier.ABSTRACT);
        return Stream.concat(
                kotlin.stored().stream(),
                kotlin.metadata().properties().stream()
                        .filter(each -> isAbstract && each.field().isEmpty()));
    }

    private Optional<String> ofProperty(TypeElement holder, Property property) {
        var label = holder.getSimpleName() + "." + property.name();
        return property.is(Trait.VAR)
                ? Optional.of(label + " is a var")
                : ofType(property.type()).map(reason -> "in " + label + ", " + reason);
    }

    /** Java's collection interfaces don't say whether they are mutable, so they don't count. */
    private Optional<String> ofJavaField(TypeElement holder, VariableElement field) {
        var modifiers = field.getModifiers();
        var label = holder.getSimpleName() + "." + field.getSimpleName();
        if (modifiers.contains(Modifier.STATIC) || modifiers.contains(Modifier.TRANSIENT)) {
            return Optional.empty();
        }
        if (!modifiers.contains(Modifier.FINAL)) {
            return Optional.of(label + " is not final");
        }
        if (field.asType().getKind() == TypeKind.ARRAY) {
            return Optional.of(label + " is an array");
        }
        return compilation
                .classOf(field.asType())
                .filter(each -> !each.getKind().isInterface())
                .flatMap(each -> ofClass(Compilation.qualifiedName(each)))
                .map(reason -> "in " + label + ", " + reason);
    }

    private boolean isSubtype(String name, Set<ClassName> supertypes) {
        return find(name).map(TypeHierarchy::of).stream()
                .anyMatch(hierarchy -> supertypes.stream().anyMatch(hierarchy::contains));
    }

    private Optional<TypeElement> find(String name) {
        return name.isEmpty() ? Optional.empty() : compilation.find(name);
    }
}
