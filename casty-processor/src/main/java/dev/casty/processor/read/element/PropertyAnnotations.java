package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.metadata.ClassMetadata;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.AnnotatedConstruct;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

/**
 * Finds the annotations of a property in a Kotlin primary constructor. Before language version 2.4, Kotlin puts an
 * annotation that is allowed on a parameter only there, and not on the property's field.
 */
final class PropertyAnnotations {
    private static final Set<ClassName> ALLOWED_ON_BOTH =
            Set.of(KnownTypes.STABLE_NAME, KnownTypes.SENSITIVE, KnownTypes.REQUIRED, KnownTypes.ENCODED_BY);

    private PropertyAnnotations() {}

    /** Returns the annotation of the parameter that declares a field; empty for any other element. */
    static Optional<AnnotationMirror> onParameterOf(AnnotatedConstruct element, ClassName annotation) {
        if (ALLOWED_ON_BOTH.contains(annotation)
                && element instanceof VariableElement field
                && field.getKind() == ElementKind.FIELD
                && field.getEnclosingElement() instanceof TypeElement holder
                && Declarations.constructorParameters(holder).anyMatch(each -> Annotations.has(each, annotation))) {
            return KotlinClass.of(holder).stream()
                    .flatMap(each -> parametersOf(each, field))
                    .flatMap(each -> Annotations.find(each, annotation).stream())
                    .findFirst();
        }
        return Optional.empty();
    }

    /** The position identifies the parameter, because a class file may lack its name. */
    private static Stream<VariableElement> parametersOf(KotlinClass holder, VariableElement field) {
        List<String> primary = holder.metadata().constructors().stream()
                .limit(1)
                .flatMap(each -> each.parameters().stream())
                .map(ClassMetadata.Parameter::name)
                .toList();
        return holder.metadata().properties().stream()
                .filter(each -> field.getSimpleName().contentEquals(each.field()) && primary.contains(each.name()))
                .flatMap(property -> ElementFilter.constructorsIn(
                                holder.element().getEnclosedElements())
                        .stream()
                        .map(ExecutableElement::getParameters)
                        .filter(each -> each.size() == primary.size())
                        .map(each -> each.get(primary.indexOf(property.name()))));
    }
}
