package dev.casty.processor.read.type;

import static dev.casty.processor.read.element.KnownTypes.DROPPED;
import static dev.casty.processor.read.element.KnownTypes.ENCODED_BY;
import static dev.casty.processor.read.element.KnownTypes.REQUIRED;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.type.JdkTypes;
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
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;

/** Reads the annotations that are stored with a value: {@code @Sensitive}, {@code @Required} and {@code @Dropped}. */
public final class MarkReader {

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

    /** Reads a component of a record or a Kotlin data class, whose type has the arguments of its owner's use. */
    static TypeShape.Component component(
            Element declaration, String name, String stableName, TypeMirror resolved, TypeName type) {
        var owner = (TypeElement) Objects.requireNonNull(declaration.getEnclosingElement(), "owner");
        boolean isSensitive = isSensitiveClass(owner) || isSensitive(declaration, resolved);
        return new TypeShape.Component(name, stableName, type, isSensitive, isRequired(declaration));
    }

    public static boolean isRequired(Element variable) {
        return Annotations.has(variable, REQUIRED);
    }

    /** Returns whether a field or component is annotated, or has a sensitive type. */
    public static boolean isSensitive(Element variable) {
        return isSensitive(variable, variable.asType());
    }

    private static boolean isSensitive(Element variable, TypeMirror type) {
        return Annotations.has(variable, KnownTypes.SENSITIVE)
                || mentionsSensitive(type, Annotations.has(variable, ENCODED_BY));
    }

    /** Returns whether a class or one of its supertypes is annotated. */
    public static boolean isSensitiveClass(TypeElement type) {
        return TypeHierarchy.of(type).classes().stream().anyMatch(each -> Annotations.has(each, KnownTypes.SENSITIVE));
    }

    /** With {@code isOpaque}, a value can't be taken apart, so a sensitive part makes all of it sensitive. */
    private static boolean mentionsSensitive(TypeMirror type, boolean isOpaque) {
        return switch (type.getKind()) {
            case DECLARED ->
                isSensitiveClass((TypeElement) ((DeclaredType) type).asElement())
                        || hasSensitiveArgument((DeclaredType) type, isOpaque);
            case ARRAY -> mentionsSensitive(((ArrayType) type).getComponentType(), isOpaque);
            case WILDCARD ->
                Stream.ofNullable(((WildcardType) type).getExtendsBound())
                        .anyMatch(each -> mentionsSensitive(each, isOpaque));
            default -> false;
        };
    }

    /** A generic record, and a map with records as keys, lose only their sensitive parts, and keep the amounts beside them. */
    private static boolean hasSensitiveArgument(DeclaredType type, boolean isOpaque) {
        var arguments = type.getTypeArguments();
        if (!isOpaque && isPlainRecord(type)) {
            return false;
        }
        boolean isMap = JdkTypes.isMap(ClassName.get((TypeElement) type.asElement()));
        boolean hasRecordKey = !isOpaque && isMap && !arguments.isEmpty() && isPlainRecord(arguments.getFirst());
        boolean hasCodec = isOpaque || Annotations.has(type.asElement(), ENCODED_BY);
        return arguments.stream().skip(hasRecordKey ? 1 : 0).anyMatch(each -> mentionsSensitive(each, hasCodec));
    }

    private static boolean isPlainRecord(TypeMirror type) {
        return type instanceof DeclaredType declared
                && declared.asElement().getKind() == ElementKind.RECORD
                && !Annotations.has(declared.asElement(), ENCODED_BY);
    }

    /** Reads a class whose values are stored, or the actor itself. */
    void add(TypeElement type, TypeShape shape) {
        var name = ClassName.get(type);
        addDropped(name, type);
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

    /** Reads the {@code @Dropped} names of a record or an actor. An operation's method stands for its record. */
    void addDropped(ClassName name, Element declaration) {
        var prefix = name.simpleName() + ".";
        var onActor = Annotations.texts(actor, DROPPED)
                .filter(each -> each.startsWith(prefix) || each.contains("." + prefix))
                .map(each -> each.substring(each.lastIndexOf(prefix) + prefix.length()));
        var onType = Annotations.texts(declaration, DROPPED);
        dropped.put(name, Stream.concat(onType, onActor).distinct().toList());
    }

    TypeMarks marks() {
        return new TypeMarks(dropped, sensitive, List.copyOf(opaque), separate);
    }
}
