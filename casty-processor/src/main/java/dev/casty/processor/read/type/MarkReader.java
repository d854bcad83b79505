package dev.casty.processor.read.type;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.type.TypeMarks;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;

/** Reads the annotations that are stored with a value: {@code @Sensitive}, {@code @Required} and {@code @Dropped}. */
public final class MarkReader {
    private static final ClassName REQUIRED = KnownTypes.annotation("Required");
    private static final ClassName DROPPED = KnownTypes.annotation("Dropped");

    /** The packages of Casty's own records, which never gain components. */
    private static final Set<String> CASTY_PACKAGES =
            Set.of("dev.casty", "dev.casty.saga", "dev.casty.spi", "dev.casty.stream");

    private final TypeElement actor;
    private final Map<TypeName, List<String>> dropped = new HashMap<>();
    private final Set<TypeName> sensitive = new HashSet<>();
    private final Set<String> opaque = new TreeSet<>();
    private final Set<TypeName> separate = new HashSet<>();

    MarkReader(TypeElement actor) {
        this.actor = actor;
    }

    /** Reads a component of a record or a Kotlin data class. */
    static TypeShape.Component component(Element declaration, String name, String stableName, TypeName type) {
        var owner = (TypeElement) Objects.requireNonNull(declaration.getEnclosingElement(), "owner");
        boolean isSensitive = isSensitiveClass(owner) || isSensitive(declaration);
        return new TypeShape.Component(name, stableName, type, isSensitive, Annotations.has(declaration, REQUIRED));
    }

    /** Returns whether a field or component is annotated, or has a sensitive type. */
    public static boolean isSensitive(Element variable) {
        return Annotations.has(variable, KnownTypes.SENSITIVE) || mentionsSensitive(variable.asType());
    }

    /** Returns whether a class or one of its supertypes is annotated. */
    static boolean isSensitiveClass(TypeElement type) {
        return StreamSupport.stream(TypeHierarchy.of(type).classes().spliterator(), false)
                .anyMatch(each -> Annotations.has(each, KnownTypes.SENSITIVE));
    }

    private static boolean mentionsSensitive(TypeMirror type) {
        return switch (type.getKind()) {
            case DECLARED ->
                isSensitiveClass((TypeElement) ((DeclaredType) type).asElement())
                        || ((DeclaredType) type).getTypeArguments().stream().anyMatch(MarkReader::mentionsSensitive);
            case ARRAY -> mentionsSensitive(((ArrayType) type).getComponentType());
            case WILDCARD ->
                Stream.ofNullable(((WildcardType) type).getExtendsBound()).anyMatch(MarkReader::mentionsSensitive);
            default -> false;
        };
    }

    /** Reads a class whose values are stored, or the actor itself. */
    void add(TypeElement type, TypeShape shape) {
        var name = ClassName.get(type);
        var prefix = name.simpleName() + ".";
        var onActor = dropped(actor)
                .filter(each -> each.startsWith(prefix) || each.contains("." + prefix))
                .map(each -> each.substring(each.lastIndexOf(prefix) + prefix.length()));
        dropped.put(name, Stream.concat(dropped(type), onActor).distinct().toList());
        boolean hasComponents = shape instanceof TypeShape.Product
                || shape instanceof TypeShape.Sum
                || shape instanceof TypeShape.Singleton;
        if (!hasComponents && isSensitiveClass(type)) {
            sensitive.add(name);
        } else if (shape instanceof TypeShape.Custom) {
            type.getEnclosedElements().stream()
                    .filter(each -> each.getKind() == ElementKind.FIELD && isSensitive(each))
                    .forEach(each -> opaque.add(name.simpleName() + "." + each.getSimpleName()));
        }
        if (type.getKind() == ElementKind.RECORD
                && !name.topLevelClassName().equals(ClassName.get(actor).topLevelClassName())
                && !CASTY_PACKAGES.contains(name.packageName())) {
            separate.add(name);
        }
    }

    private static Stream<String> dropped(TypeElement type) {
        return Annotations.find(type, DROPPED).stream()
                .flatMap(each -> Annotations.values(each, "value").stream())
                .flatMap(each -> Annotations.text(each.getValue()).stream());
    }

    TypeMarks marks() {
        return new TypeMarks(dropped, sensitive, List.copyOf(opaque), separate);
    }
}
