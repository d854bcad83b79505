package dev.casty.lint;

import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import org.jspecify.annotations.Nullable;

/** Looks up classes by their names: the plugin does not depend on what it looks for. */
final class Names {
    private Names() {}

    static boolean isAnnotated(Element element, String annotation) {
        return element.getAnnotationMirrors().stream()
                .anyMatch(each -> isNamed(each.getAnnotationType().asElement(), annotation));
    }

    static boolean isNamed(Element element, String name) {
        return element instanceof TypeElement type && type.getQualifiedName().contentEquals(name);
    }

    /** Whether something is a member of this class, or of one that extends or implements it. */
    static boolean isMemberOf(Element member, String type) {
        return member.getEnclosingElement() instanceof TypeElement owner && is(owner.asType(), type);
    }

    /** Whether an element is one of the {@code deliverTo} methods of an actor's context. */
    static boolean isDeliverTo(@Nullable Element element) {
        return element != null
                && element.getSimpleName().toString().startsWith("deliverTo")
                && isMemberOf(element, "dev.casty.ActorContext");
    }

    /** Whether a type is this class, or extends or implements it. */
    static boolean is(TypeMirror type, String name) {
        return type.getKind() == TypeKind.DECLARED
                && ((DeclaredType) type).asElement() instanceof TypeElement element
                && (isNamed(element, name)
                        || is(element.getSuperclass(), name)
                        || element.getInterfaces().stream().anyMatch(each -> is(each, name)));
    }

    /** The names of a type's class, and of all that it extends and implements. */
    static Set<String> above(TypeMirror type) {
        var names = new TreeSet<String>();
        if (type.getKind() == TypeKind.DECLARED && ((DeclaredType) type).asElement() instanceof TypeElement element) {
            names.add(element.getQualifiedName().toString());
            names.addAll(above(element.getSuperclass()));
            element.getInterfaces().forEach(each -> names.addAll(above(each)));
        }
        return names;
    }
}
