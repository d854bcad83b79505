package dev.casty.processor.report;

import dev.casty.processor.model.declaration.Origin;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/** Finds a position again in a later round. javac recreates the members of a class, and has no line for the old ones. */
public final class Bookmark {
    private final Origin old;
    private final Supplier<Element> element;

    public Bookmark(Origin origin, Elements elements) {
        old = origin;
        element = finderOf(origin.element(), elements);
    }

    private static Supplier<Element> finderOf(Element old, Elements elements) {
        var parent = old.getEnclosingElement();
        if (old instanceof TypeElement type) {
            return () -> {
                var found = elements.getTypeElement(type.getQualifiedName());
                return found == null ? old : found;
            };
        } else if (!(parent instanceof TypeElement || parent instanceof ExecutableElement)) {
            return () -> old;
        }
        int index = Math.max(0, namesakes(old, parent).toList().indexOf(old));
        var parentFinder = finderOf(parent, elements);
        return () -> namesakes(old, parentFinder.get()).skip(index).findFirst().orElseGet(parentFinder);
    }

    private static Stream<Element> namesakes(Element member, Element parent) {
        var members =
                parent instanceof ExecutableElement method ? method.getParameters() : parent.getEnclosedElements();
        return members.stream()
                .filter(each -> each.getKind() == member.getKind()
                        && each.getSimpleName().contentEquals(member.getSimpleName()))
                .map(Element.class::cast);
    }

    public Origin find() {
        var found = element.get();
        var annotation = old.annotation();
        return found.getAnnotationMirrors().stream()
                .filter(each -> annotation != null && nameOf(each).equals(nameOf(annotation)))
                .findFirst()
                .map(each -> new Origin(
                        found,
                        each,
                        valuesOf(each)
                                .filter(value -> value.toString().equals(String.valueOf(old.value())))
                                .findFirst()
                                .orElse(null)))
                .orElseGet(() -> Origin.of(found));
    }

    private static String nameOf(AnnotationMirror annotation) {
        return annotation.getAnnotationType().toString();
    }

    private static Stream<AnnotationValue> valuesOf(AnnotationMirror annotation) {
        return annotation.getElementValues().values().stream()
                .flatMap(each -> each.getValue() instanceof List<?> list
                        ? Stream.concat(list.stream().map(AnnotationValue.class::cast), Stream.of(each))
                        : Stream.of(each));
    }
}
