package dev.casty.processor.read.type;

import dev.casty.processor.read.element.SealedTypes;
import java.util.List;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.TypeParameterElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Types;

/**
 * Infers the type arguments of a sealed type's permitted subtypes. For example, {@code Tree<String>} permits
 * {@code Leaf<String>} given {@code record Leaf<T>(T value) implements Tree<T>}.
 */
final class PermittedSubtypes {
    private PermittedSubtypes() {}

    static List<TypeMirror> of(Types types, DeclaredType type, TypeElement element) {
        return SealedTypes.permits(element).stream()
                .map(each -> each.getKind() == TypeKind.DECLARED ? of(types, type, (DeclaredType) each) : each)
                .toList();
    }

    private static TypeMirror of(Types types, DeclaredType sealed, DeclaredType permitted) {
        var subclass = (TypeElement) permitted.asElement();
        if (subclass.getTypeParameters().isEmpty() || sealed.getTypeArguments().isEmpty()) {
            return permitted;
        }
        var arguments = subclass.getTypeParameters().stream()
                .map(each -> argument(types, sealed, subclass, each))
                .toArray(TypeMirror[]::new);
        return types.getDeclaredType(subclass, arguments);
    }

    /** Returns the argument for a type parameter of the subclass, or a wildcard if it can't be inferred. */
    private static TypeMirror argument(
            Types types, DeclaredType sealed, TypeElement subclass, TypeParameterElement parameter) {
        for (var supertype : types.directSupertypes(subclass.asType())) {
            if (supertype instanceof DeclaredType above && above.asElement().equals(sealed.asElement())) {
                int index = above.getTypeArguments().indexOf(parameter.asType());
                return index < 0
                                || !isWithinBound(
                                        types, sealed.getTypeArguments().get(index), parameter)
                        ? types.getWildcardType(null, null)
                        : sealed.getTypeArguments().get(index);
            }
        }
        return types.getWildcardType(null, null);
    }

    /** {@code Tree<Object>} doesn't permit {@code Node<Object>} given {@code Node<T extends Comparable<T>>}. */
    private static boolean isWithinBound(Types types, TypeMirror argument, TypeParameterElement parameter) {
        return argument.getKind() != TypeKind.DECLARED
                || types.isSubtype(types.erasure(argument), types.erasure(parameter.asType()));
    }
}
