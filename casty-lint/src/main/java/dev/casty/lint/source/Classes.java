package dev.casty.lint.source;

import javax.lang.model.element.Modifier;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.PrimitiveType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/** Compares types by their erased classes, as {@code instanceof} does at run time. */
public record Classes(Elements elements, Types types) {
    /** Returns whether every instance of a type is an instance of another. An unresolved type matches any other. */
    public boolean isSubclass(TypeMirror type, TypeMirror of) {
        return !isResolved(type) || !isResolved(of) || types.isSubtype(erased(type), erased(of));
    }

    /** Returns whether an object can be an instance of both types. If that is unknown, it returns true. */
    public boolean canOverlap(TypeMirror one, TypeMirror other) {
        return isSubclass(one, other)
                || isSubclass(other, one)
                || (erased(one).getKind() == TypeKind.ARRAY && erased(other).getKind() == TypeKind.ARRAY)
                || (isInterface(one) && isExtensible(other))
                || (isInterface(other) && isExtensible(one));
    }

    /** Returns the simple name of a type's class, or the name of the operation whose record it is, for a message. */
    public String label(TypeMirror type) {
        return Operation.ofMessage(elements, type).map(Operation::label).orElseGet(() -> simpleName(type));
    }

    private String simpleName(TypeMirror type) {
        return erased(type) instanceof DeclaredType declared
                ? declared.asElement().getSimpleName().toString()
                : erased(type).toString();
    }

    /** A primitive counts as its wrapper class, and {@code void} as {@code Void}, whose only value is null. */
    private TypeMirror erased(TypeMirror type) {
        if (type.getKind() == TypeKind.VOID) {
            return elements.getTypeElement("java.lang.Void").asType();
        }
        return type.getKind().isPrimitive()
                ? types.boxedClass((PrimitiveType) type).asType()
                : types.erasure(type);
    }

    private static boolean isResolved(TypeMirror type) {
        return switch (type.getKind()) {
            case DECLARED, ARRAY, TYPEVAR, INTERSECTION, VOID -> true;
            default -> type.getKind().isPrimitive();
        };
    }

    private boolean isInterface(TypeMirror type) {
        return erased(type) instanceof DeclaredType declared
                && declared.asElement().getKind().isInterface();
    }

    private boolean isExtensible(TypeMirror type) {
        return erased(type) instanceof DeclaredType declared
                && !declared.asElement().getModifiers().contains(Modifier.FINAL);
    }
}
