package dev.casty.processor.read.saga;

import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/** Recognizes the classes and constants that a step can use without having an effect that an undo method would reverse. */
final class InertCode {
    private static final Pattern VALUES = Pattern.compile("java\\.(time|math)\\..*|java\\.util\\.(UUID|Currency|Locale"
            + "|regex\\.Pattern)|java\\.lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double)"
            + "|.*\\.Logger");
    private static final Pattern UTILITIES = Pattern.compile(
            "java\\.lang\\.(Math|Object|StringBuilder)|java\\.text\\..*"
                + "|java\\.util\\.((stream|function)\\.)?(?!Timer|ServiceLoader)[A-Z].*|dev\\.casty\\.(saga\\.)?[A-Z].*");

    private InertCode() {}

    /** Returns whether the constructors and static methods of a class only compute values. */
    static boolean isInert(TypeElement type) {
        var hierarchy = TypeHierarchy.of(type);
        return type.getKind() == ElementKind.RECORD
                || isValue(type, new HashSet<>())
                || UTILITIES.matcher(Compilation.qualifiedName(type)).matches()
                || hierarchy.contains(KnownTypes.THROWABLE)
                || hierarchy.contains(KnownTypes.ACTOR_REF);
    }

    /** Returns whether a static field is a plain constant, or a logger. */
    static boolean isConstant(VariableElement field) {
        return field.getModifiers().contains(Modifier.FINAL) && isValue(field.asType());
    }

    /** Returns whether a type has immutable values, which can't be services. */
    static boolean isValue(TypeMirror type) {
        return isValue(type, new HashSet<>());
    }

    private static boolean isValue(TypeMirror type, Set<TypeElement> seen) {
        return type.getKind().isPrimitive()
                || (type instanceof DeclaredType declared
                        && declared.asElement() instanceof TypeElement element
                        && isValue(element, seen));
    }

    /** A record may wrap a client, and an enum may be a singleton that holds one. */
    private static boolean isValue(TypeElement type, Set<TypeElement> seen) {
        if (type.getKind() != ElementKind.RECORD && type.getKind() != ElementKind.ENUM) {
            return isLibraryValue(type);
        }
        return !seen.add(type)
                || Declarations.instanceFields(type)
                        .allMatch(each -> each.getModifiers().contains(Modifier.FINAL) && isValue(each.asType(), seen));
    }

    /** Returns whether a class is one of the JDK's values, or a logger. */
    static boolean isLibraryValue(TypeElement type) {
        return VALUES.matcher(Compilation.qualifiedName(type)).matches();
    }

    static boolean isClock(TypeMirror type) {
        return type instanceof DeclaredType declared
                && declared.asElement() instanceof TypeElement element
                && Compilation.qualifiedName(element).matches("java\\.time\\.(Clock|InstantSource)");
    }
}
