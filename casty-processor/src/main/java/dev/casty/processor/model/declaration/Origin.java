package dev.casty.processor.model.declaration;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import org.jspecify.annotations.Nullable;

/**
 * The source position at which a diagnostic is reported. Declarations from class files use the position of the actor
 * that inherits or refers to them, so that there is always a line to show.
 *
 * @param annotation an annotation on the element; null to point at the element itself
 * @param value a value in the annotation; null to point at the whole annotation
 */
public record Origin(
        Element element,
        @Nullable AnnotationMirror annotation,
        @Nullable AnnotationValue value) {
    public static Origin of(Element element) {
        return new Origin(element, null, null);
    }

    public static Origin of(Element element, AnnotationMirror annotation) {
        return new Origin(element, annotation, null);
    }

    public static Origin of(Element element, AnnotationMirror annotation, AnnotationValue value) {
        return new Origin(element, annotation, value);
    }
}
