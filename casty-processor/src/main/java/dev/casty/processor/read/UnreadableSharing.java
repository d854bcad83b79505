package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.Durability.Sharing;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * Decides from declared types which collections a field that is not persisted may refer to, if either field belongs to
 * a class without readable source: a superclass from another module, or a Kotlin class.
 *
 * @param declarations the instance fields, in the order of {@link Durable#fields}
 */
record UnreadableSharing(Compilation compilation, TypeElement actor, List<VariableElement> declarations) {

    /** Classes that are open to subclasses or have opaque fields, but that no program uses to wrap its state. */
    private static final Pattern UNRELATED = Pattern.compile(
            "java\\.(time|net|nio|text|security|util\\.(regex|random|logging))\\..*|java\\.util\\.Random|(org\\.slf4j|javax\\.sql)\\..*|dev\\.casty\\.[A-Z].*");

    private static final Pattern READ_ONLY = Pattern.compile("kotlin\\.collections\\.(List|Set|Map|Collection)");

    static Durable apply(Compilation compilation, TypeElement actor, Durable durable) {
        var declarations = TypeHierarchy.of(actor).instanceFields().toList();
        var check = new UnreadableSharing(compilation, actor, declarations);
        return durable.with(each -> check.sharing(each, durable.fields()), durable.restoredLast(), durable.hazards());
    }

    private Sharing sharing(Field field, List<Field> all) {
        var declaration = declarations.get(all.indexOf(field));
        // The others are refilled in place anyway.
        if (!JdkTypes.isCollection(field.type()) || field.isFinal() || field.sharing() == Sharing.FROM_CONSTRUCTOR) {
            return field.sharing();
        }
        boolean mayBeShared = all.stream()
                .filter(each -> !each.isPersisted() && !each.fromConstructor())
                .map(each -> declarations.get(all.indexOf(each)))
                .filter(holder -> !isGenerated(holder) && mayReachCollection(holder.asType(), new HashSet<>()))
                .anyMatch(holder -> !isReadable(holder) || !isReadable(declaration));
        if (!mayBeShared) {
            return field.sharing();
        }
        return isReadOnly(declaration) ? Sharing.UNTRACKED : Sharing.POSSIBLE;
    }

    private boolean isGenerated(VariableElement field) {
        return ownerOf(field).equals(actor) && Sagas.behind(actor).isPresent();
    }

    private boolean isReadable(VariableElement field) {
        return compilation.hasJavaSource(ownerOf(field));
    }

    /** Kotlin's {@code setOf} returns a modifiable set, which a program may share because its type is read-only. */
    private static boolean isReadOnly(VariableElement field) {
        return KotlinClass.of(ownerOf(field)).stream()
                .flatMap(each -> each.metadata().properties().stream())
                .anyMatch(each -> field.getSimpleName().contentEquals(each.field())
                        && READ_ONLY.matcher(each.type().className()).matches());
    }

    /** An unresolved type is a ref or a context that is about to be generated. */
    private boolean mayReachCollection(TypeMirror type, Set<TypeElement> seen) {
        return switch (type.getKind()) {
            case ARRAY -> mayReachCollection(((ArrayType) type).getComponentType(), seen);
            case DECLARED -> compilation.isClass(type, each -> seen.add(each) && mayReachCollection(each, seen));
            default -> type.getKind() == TypeKind.TYPEVAR;
        };
    }

    private boolean mayReachCollection(TypeElement type, Set<TypeElement> seen) {
        var name = Compilation.qualifiedName(type);
        var hierarchy = TypeHierarchy.of(type);
        if (type.getKind() == ElementKind.ENUM
                || JdkTypes.isValue(ClassName.get(type))
                || UNRELATED.matcher(name).matches()
                || hierarchy.contains(ClassName.get("dev.casty", "ActorRef"))) {
            return false;
        }
        // The compiler doesn't show the private fields of the JDK's classes.
        return !type.getModifiers().contains(Modifier.FINAL)
                || hierarchy.classes().stream()
                        .anyMatch(each -> Compilation.qualifiedName(each).startsWith("java.util.")
                                || Declarations.instanceFields(each)
                                        .anyMatch(field -> mayReachCollection(field.asType(), seen)));
    }

    private static TypeElement ownerOf(VariableElement field) {
        return (TypeElement) Objects.requireNonNull(field.getEnclosingElement(), "owner");
    }
}
