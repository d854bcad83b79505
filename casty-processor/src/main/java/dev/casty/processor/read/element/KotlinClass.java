package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.type.Nullability;
import dev.casty.processor.read.metadata.ClassMetadata;
import dev.casty.processor.read.metadata.ClassMetadata.Kind;
import dev.casty.processor.read.metadata.ClassMetadata.Property;
import dev.casty.processor.read.metadata.ClassMetadata.Trait;
import dev.casty.processor.read.metadata.MetadataDecoder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

/**
 * A Kotlin class: its Java view, which is a kapt stub or a class file, together with its metadata. A stub silently
 * omits every member that Java can't name, so only the metadata says which members exist.
 */
public record KotlinClass(TypeElement element, ClassMetadata metadata) {
    private static final ClassName METADATA = ClassName.get("kotlin", "Metadata");

    /** Returns empty for a Java class, and for a class whose metadata has a {@link #failure}. */
    public static Optional<KotlinClass> of(TypeElement type) {
        try {
            return decode(type);
        } catch (RuntimeException reportedByFailure) {
            return Optional.empty();
        }
    }

    /** Returns why the metadata of a Kotlin class can't be decoded; empty if it can, or if the class is Java. */
    public static Optional<String> failure(TypeElement type) {
        try {
            decode(type);
            return Optional.empty();
        } catch (RuntimeException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    public static boolean isKotlin(TypeElement type) {
        return Annotations.has(type, METADATA);
    }

    /** Metadata of another kind than 1 describes a file or a lambda, and shrinkers strip its data. */
    private static Optional<KotlinClass> decode(TypeElement type) {
        return Annotations.find(type, METADATA)
                .filter(each -> Annotations.values(each, "k", Integer.class).allMatch(kind -> kind == 1))
                .filter(each -> !Annotations.values(each, "d1").isEmpty())
                .map(each -> MetadataDecoder.bundled()
                        .decode(
                                Annotations.values(each, "mv", Integer.class)
                                        .mapToInt(Integer::intValue)
                                        .toArray(),
                                Annotations.values(each, "d1", String.class).toArray(String[]::new),
                                Annotations.values(each, "d2", String.class).toArray(String[]::new),
                                Annotations.values(each, "xi", Integer.class)
                                        .findFirst()
                                        .orElse(0)))
                .map(each -> new KotlinClass(type, each));
    }

    public boolean is(Kind kind) {
        return metadata.kind() == kind;
    }

    /** Returns the direct subclasses of a sealed class, which Kotlin requires to be in the same package. */
    List<TypeElement> permitted() {
        return Declarations.classesIn(packageOf(element))
                .filter(each -> metadata.sealedSubclasses().contains(Compilation.qualifiedName(each)))
                .toList();
    }

    public static Element packageOf(Element type) {
        var around = type.getEnclosingElement();
        return type instanceof PackageElement || around == null ? type : packageOf(around);
    }

    /** Returns the properties that have a field and are not {@code @Transient}. */
    public List<Property> stored() {
        return metadata.properties().stream()
                .filter(each -> !each.field().isEmpty() && !isTransient(each))
                .toList();
    }

    /** The metadata doesn't record {@code @Transient}, so it has no effect on a field that the stub omits. */
    private boolean isTransient(Property property) {
        return field(property)
                .filter(each -> each.getModifiers().contains(Modifier.TRANSIENT))
                .isPresent();
    }

    /** Returns the field of a property; empty if it has none or the stub omits it. */
    public Optional<VariableElement> field(Property property) {
        return ElementFilter.fieldsIn(element.getEnclosedElements()).stream()
                .filter(each -> each.getSimpleName().contentEquals(property.field()))
                .findFirst();
    }

    public Optional<ExecutableElement> method(String jvmName, int parameters) {
        return ElementFilter.methodsIn(element.getEnclosedElements()).stream()
                .filter(each -> each.getSimpleName().contentEquals(jvmName)
                        && each.getParameters().size() == parameters)
                .findFirst();
    }

    /** Returns the nullability of the property that a field backs; unknown for a Java field and for a primitive. */
    public static Nullability nullability(Element field) {
        if (field.asType().getKind().isPrimitive() || !(field.getEnclosingElement() instanceof TypeElement holder)) {
            return Nullability.UNKNOWN;
        }
        return of(holder).stream()
                .flatMap(each -> each.metadata().properties().stream())
                .filter(each -> field.getSimpleName().contentEquals(each.field()))
                .findFirst()
                .map(each -> nullability(each.type(), each.is(Trait.LATEINIT)))
                .orElse(Nullability.UNKNOWN);
    }

    /** A {@code lateinit var} is stored as null until it is set. */
    static Nullability nullability(ClassMetadata.Type type, boolean isLateinit) {
        return new Nullability(
                type.isNullable() || isLateinit,
                !type.acceptsNull() && !isLateinit,
                type.arguments().stream().map(each -> nullability(each, false)).toList());
    }

    /** Returns whether one of these annotation names belongs to Casty. */
    public static boolean anyOfCasty(Set<String> annotations) {
        return annotations.stream().anyMatch(each -> each.startsWith(KnownTypes.ON.packageName() + "."));
    }

    public static boolean isValueClass(Compilation compilation, ClassMetadata.Type type) {
        return !type.className().isEmpty()
                && compilation
                        .find(type.className())
                        .flatMap(KotlinClass::of)
                        .filter(each -> each.is(Kind.VALUE_CLASS))
                        .isPresent();
    }
}
