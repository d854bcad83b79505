package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.AnnotatedConstruct;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;

/** Looks up annotations and their values by name. A value of the wrong type, as in erroneous code, counts as absent. */
public final class Annotations {
    private Annotations() {}

    public static boolean has(AnnotatedConstruct element, ClassName annotation) {
        return find(element, annotation).isPresent();
    }

    /** The field of a Kotlin property also has the annotations that Kotlin puts on its constructor parameter. */
    public static Optional<AnnotationMirror> find(AnnotatedConstruct element, ClassName annotation) {
        for (AnnotationMirror each : element.getAnnotationMirrors()) {
            if (isOf(each, annotation)) {
                return Optional.of(each);
            }
        }
        return PropertyAnnotations.onParameterOf(element, annotation);
    }

    private static boolean isOf(AnnotationMirror mirror, ClassName annotation) {
        return mirror.getAnnotationType().asElement() instanceof TypeElement type
                && type.getQualifiedName().contentEquals(annotation.canonicalName());
    }

    /** Returns whether an element has an unresolved annotation, which could be a misspelling of any other. */
    public static boolean anyUnknown(AnnotatedConstruct element) {
        return element.getAnnotationMirrors().stream()
                .anyMatch(each -> each.getAnnotationType().getKind() == TypeKind.ERROR);
    }

    /** Returns whether an element's own {@code @SuppressWarnings} lists a warning. */
    public static boolean suppresses(AnnotatedConstruct element, String warning) {
        return texts(element, ClassName.get(SuppressWarnings.class)).anyMatch(warning::equals);
    }

    /** Returns whether a variable or its type has any annotation named {@code Nullable}. */
    public static boolean isNullable(Element variable) {
        return Stream.concat(
                        variable.getAnnotationMirrors().stream(), variable.asType().getAnnotationMirrors().stream())
                .anyMatch(each ->
                        each.getAnnotationType().asElement().getSimpleName().contentEquals("Nullable"));
    }

    /** Returns a string value; empty for other types and for the compiler's error placeholder. */
    public static Optional<String> text(Object value) {
        return value instanceof String text && !text.equals("<error>") ? Optional.of(text) : Optional.empty();
    }

    /** Returns an element's explicit string value. */
    public static Optional<String> text(AnnotationMirror annotation, String member) {
        return value(annotation, member).flatMap(each -> text(each.getValue()));
    }

    /** Returns the strings in the member {@code value} of the element's annotation. */
    public static Stream<String> texts(AnnotatedConstruct element, ClassName annotation) {
        return values(element, annotation, "value").stream().flatMap(each -> text(each.getValue()).stream());
    }

    /** Returns the value of an int element, or empty if it is omitted or unresolved. */
    public static Optional<Integer> number(AnnotationMirror annotation, String member) {
        return value(annotation, member).map(each -> each.getValue() instanceof Integer number ? number : null);
    }

    /** Returns whether a boolean element is explicitly true. */
    public static boolean isSet(AnnotationMirror annotation, String member) {
        return value(annotation, member).stream().anyMatch(each -> Boolean.TRUE.equals(each.getValue()));
    }

    /** Returns an element's explicit value; empty if the default applies. */
    public static Optional<AnnotationValue> value(AnnotationMirror annotation, String member) {
        for (var each : annotation.getElementValues().entrySet()) {
            if (each.getKey().getSimpleName().contentEquals(member)) {
                return Optional.of(each.getValue());
            }
        }
        return Optional.empty();
    }

    /** Returns the values of an array element, which may be a single value without braces. */
    public static List<AnnotationValue> values(AnnotationMirror annotation, String member) {
        return value(annotation, member).map(Annotations::elements).orElse(List.of());
    }

    /** Returns the values of a member of the element's annotation, or none if it lacks the annotation. */
    public static List<AnnotationValue> values(AnnotatedConstruct element, ClassName annotation, String member) {
        return find(element, annotation).map(each -> values(each, member)).orElse(List.of());
    }

    /** Returns the values of an array element that have the given type, which omits unresolved ones. */
    public static <T> Stream<T> values(AnnotationMirror annotation, String member, Class<T> type) {
        return values(annotation, member).stream()
                .map(AnnotationValue::getValue)
                .filter(type::isInstance)
                .map(type::cast);
    }

    private static List<AnnotationValue> elements(AnnotationValue value) {
        if (!(value.getValue() instanceof List<?> elements)) {
            return List.of(value);
        }
        return elements.stream()
                .filter(AnnotationValue.class::isInstance)
                .map(AnnotationValue.class::cast)
                .toList();
    }
}
