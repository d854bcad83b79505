package dev.casty.lint.source;

import java.util.Objects;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;

/** Finds the {@code @EncodedBy} annotations that can replace a generated codec, without examining their types. */
public final class CustomCodecs {
    private CustomCodecs() {}

    /** Returns whether a field, record or actor is in the scope of such an annotation, or a record contains one. */
    public static boolean mayApplyTo(Element element) {
        return Stream.iterate(element, Objects::nonNull, Element::getEnclosingElement)
                        .anyMatch(CustomCodecs::isAnnotated)
                || (element.getKind() == ElementKind.RECORD
                        && (element.getEnclosedElements().stream().anyMatch(CustomCodecs::isAnnotated)
                                || Operation.declaredParametersOf(element).anyMatch(CustomCodecs::isAnnotated)
                                || hasAnnotatedInterface((TypeElement) element)));
    }

    private static boolean hasAnnotatedInterface(TypeElement type) {
        return type.getInterfaces().stream()
                .filter(each -> each.getKind() == TypeKind.DECLARED)
                .map(each -> (TypeElement) ((DeclaredType) each).asElement())
                .anyMatch(each -> isAnnotated(each) || hasAnnotatedInterface(each));
    }

    private static boolean isAnnotated(Element element) {
        return Names.isAnnotated(element, "EncodedBy");
    }
}
