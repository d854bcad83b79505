package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.MisplacedAnnotation.Unstored;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.Operations;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/**
 * Finds the annotations of a stored form on parameters and methods that are not stored. Java allows them on all, because
 * operations need them.
 */
final class UnstoredAnnotationReader {
    private static final List<ClassName> ANNOTATIONS = List.of(
            KnownTypes.STABLE_NAME,
            KnownTypes.SENSITIVE,
            KnownTypes.REQUIRED,
            KnownTypes.ENCODED_BY,
            KnownTypes.DROPPED);

    private UnstoredAnnotationReader() {}

    /** Takes the function that returns the elements with an annotation. */
    static Stream<Unstored> read(Function<ClassName, Stream<Element>> annotated) {
        return ANNOTATIONS.stream()
                .flatMap(annotation -> annotated
                        .apply(annotation)
                        .filter(each -> isIgnored(annotation, each))
                        .map(each -> new Unstored(
                                annotation.simpleName(), each.getSimpleName().toString(), Origin.of(each))));
    }

    private static boolean isIgnored(ClassName annotation, Element element) {
        if (element.getKind() == ElementKind.METHOD) {
            return annotation.equals(KnownTypes.DROPPED) && !mayBeOperation((ExecutableElement) element);
        }
        return element.getKind() == ElementKind.PARAMETER
                && element.getEnclosingElement() instanceof ExecutableElement owner
                && !mayBeOperation(owner)
                && !isOfProperty(annotation, element, owner);
    }

    private static boolean mayBeOperation(ExecutableElement method) {
        return Operations.isDeclaredAsOne(method)
                || Declarations.withEnclosing(method).anyMatch(Annotations::anyUnknown);
    }

    /**
     * Java copies the annotation of a record's component to the constructor's parameter. Kotlin puts that of a property
     * there, and on the parameter of {@code copy}.
     */
    private static boolean isOfProperty(ClassName annotation, Element parameter, ExecutableElement owner) {
        if (!(owner.getEnclosingElement() instanceof TypeElement holder)) {
            return false;
        }
        boolean isConstructor = owner.getKind() == ElementKind.CONSTRUCTOR;
        if (KotlinClass.isKotlin(holder)) {
            return isConstructor
                    ? !declaresNoProperty(holder, parameter)
                    : owner.getSimpleName().toString().matches("copy([-$].*)?");
        }
        // The position counts too, because a class file may lack the names.
        var fields = Declarations.instanceFields(holder).toList();
        int position = holder.getKind() == ElementKind.RECORD
                        && fields.size() == owner.getParameters().size()
                ? owner.getParameters().indexOf(parameter)
                : -1;
        return isConstructor
                && fields.stream()
                        .filter(each -> fields.indexOf(each) == position
                                || each.getSimpleName().contentEquals(parameter.getSimpleName()))
                        .anyMatch(each -> Annotations.has(each, annotation));
    }

    /** kapt renames a parameter whose name isn't valid in Java, so only one that the metadata names is certain. */
    private static boolean declaresNoProperty(TypeElement holder, Element parameter) {
        var name = parameter.getSimpleName().toString();
        return KotlinClass.of(holder)
                .map(KotlinClass::metadata)
                .filter(kotlin -> kotlin.constructors().stream()
                        .flatMap(each -> each.parameters().stream())
                        .anyMatch(each -> each.name().equals(name)))
                .filter(kotlin -> kotlin.properties().stream()
                        .noneMatch(each -> each.name().equals(name)))
                .isPresent();
    }
}
