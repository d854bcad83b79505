package dev.casty.processor.read.handler;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/** Reads the annotations that determine the stored form of an operation, in a form that can be compared and written. */
record StoredAnnotations(Compilation compilation, TypeElement actor) {
    private static final List<ClassName> ANNOTATIONS = List.of(
            KnownTypes.STABLE_NAME,
            KnownTypes.DROPPED,
            KnownTypes.SENSITIVE,
            KnownTypes.REQUIRED,
            KnownTypes.ENCODED_BY);

    /** Returns those of a method or a parameter. */
    List<AnnotationSpec> of(Element element) {
        return ANNOTATIONS.stream()
                .filter(each -> Annotations.has(element, each))
                .map(each -> copy(each, Annotations.values(element, each, "value").stream()))
                .toList();
    }

    boolean areResolved(Element element) {
        return ANNOTATIONS.stream()
                .flatMap(each -> Annotations.values(element, each, "value").stream())
                .allMatch(each -> Annotations.text(each.getValue()).isPresent()
                        || compilation.classIn(each).isPresent());
    }

    /** Omits the values that wouldn't compile, which other rules report. */
    private AnnotationSpec copy(ClassName annotation, Stream<AnnotationValue> values) {
        var copy = AnnotationSpec.builder(annotation);
        for (var value : values.toList()) {
            Annotations.text(value.getValue()).ifPresent(each -> copy.addMember("value", "$S", each));
            compilation
                    .classIn(value)
                    .filter(each -> compilation.isTypeVisible(each, actor))
                    .ifPresent(each -> copy.addMember("value", "$T.class", ClassName.get(each)));
        }
        boolean isMarker = annotation.equals(KnownTypes.SENSITIVE) || annotation.equals(KnownTypes.REQUIRED);
        if (!isMarker && copy.build().members().isEmpty()) {
            copy.addMember("value", annotation.equals(KnownTypes.STABLE_NAME) ? "\"\"" : "{}");
        }
        return copy.build();
    }
}
