package dev.casty.processor.read.element;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * Expands a sealed type into its non-sealed descendants, plus any sealed classes on the way that are not abstract. A
 * type that is not sealed expands to itself.
 */
public final class SealedTypes {
    private final Set<TypeElement> seen = new LinkedHashSet<>();
    private final Set<TypeElement> leaves = new LinkedHashSet<>();
    private boolean resolved = true;

    private SealedTypes() {}

    public static SealedTypes expand(TypeElement type) {
        var expansion = new SealedTypes();
        expansion.visit(type);
        return expansion;
    }

    private void visit(TypeElement type) {
        if (!seen.add(type)) {
            return;
        }
        if (!TypeHierarchy.isSealed(type)) {
            leaves.add(type);
            return;
        }
        if (!isAbstract(type)) {
            leaves.add(type);
        }
        permitted(type).forEach(this::visit);
    }

    /** Sorts into source order, because ECJ uses an arbitrary order if there is no {@code permits} clause. */
    private List<TypeElement> permitted(TypeElement type) {
        var permitted = new ArrayList<TypeElement>();
        for (var each : permits(type)) {
            if (each.getKind() == TypeKind.DECLARED) {
                permitted.add((TypeElement) ((DeclaredType) each).asElement());
            } else {
                resolved = false;
            }
        }
        permitted.sort(Comparator.comparing(SealedTypes::position));
        return permitted;
    }

    /** Returns the directly permitted subtypes, in no particular order. */
    public static List<? extends TypeMirror> permits(TypeElement type) {
        return type.getModifiers().contains(Modifier.SEALED)
                ? type.getPermittedSubclasses()
                : KotlinClass.of(type).stream()
                        .flatMap(each -> each.permitted().stream())
                        .map(TypeElement::asType)
                        .toList();
    }

    /** Returns a sort key: the top-level class's name, followed by the member index at each level of nesting. */
    private static String position(TypeElement type) {
        return type.getEnclosingElement() instanceof TypeElement around
                ? position(around)
                        + String.format(
                                Locale.ROOT,
                                "/%05d",
                                around.getEnclosedElements().indexOf(type))
                : Compilation.qualifiedName(type);
    }

    public static boolean isAbstract(TypeElement type) {
        return type.getKind().isInterface() || type.getModifiers().contains(Modifier.ABSTRACT);
    }

    /** Returns the classes, ordered by file and then by source position. */
    public List<TypeElement> leaves() {
        return List.copyOf(leaves);
    }

    /** Returns whether the compiler resolved all permitted subtypes. */
    public boolean isResolved() {
        return resolved;
    }
}
