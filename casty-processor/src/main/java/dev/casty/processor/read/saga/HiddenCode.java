package dev.casty.processor.read.saga;

import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.HashSet;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Finds the classes through which a step could run code that its source doesn't show: in a constructor, an overridden
 * accessor or {@code toString}. Only refs, the JDK's values and records without a body are known to have no such code.
 */
record HiddenCode(Compilation compilation, TypeElement saga) {
    /** Returns whether a step can use a class, field or method without running such code. */
    boolean isAbsentFrom(Element element) {
        if (element instanceof ExecutableElement && element.getEnclosingElement() instanceof TypeElement holder) {
            // The saga's methods are read with the step, but an inherited overload may have no source.
            return holder.equals(saga) ? inheritsNoMethods(saga) : isPlain(holder, new HashSet<>());
        }
        return isPlain(element.asType(), new HashSet<>());
    }

    private boolean isPlain(TypeMirror type, Set<TypeElement> seen) {
        return type.getKind().isPrimitive()
                || compilation
                        .classOf(type)
                        .map(each -> isPlain(each, seen))
                        .orElseGet(() -> type.toString().endsWith("Ref"));
    }

    private boolean isPlain(TypeElement type, Set<TypeElement> seen) {
        if (type.getKind() != ElementKind.RECORD) {
            return InertCode.isLibraryValue(type)
                    || Compilation.qualifiedName(type).matches("(java\\.lang|dev\\.casty\\.saga)\\.\\w+Exception")
                    || TypeHierarchy.of(type).contains(KnownTypes.GENERATED_REF);
        }
        return !seen.add(type)
                || (hasNoCodeOfItsOwn(type)
                        && type.getRecordComponents().stream().allMatch(each -> isPlain(each.asType(), seen)));
    }

    /** The record of an operation is generated, so none of its methods comes from the user. */
    private boolean hasNoCodeOfItsOwn(TypeElement record) {
        return Operations.actorOf(record).isPresent() || (hasEmptyBody(record) && inheritsNoMethods(record));
    }

    /** Only the source distinguishes an explicit accessor or constructor from an implicit one. */
    private boolean hasEmptyBody(TypeElement record) {
        var file = compilation.names().sourceFiles().tokensOf(record);
        var declarations = file.indexesOf(record.getSimpleName().toString())
                .filter(at -> file.is(at - 1, "record"))
                .mapToObj(file::from)
                .toList();
        return !declarations.isEmpty() && declarations.stream().allMatch(each -> each.is(each.find("{") + 1, "}"));
    }

    private static boolean inheritsNoMethods(TypeElement type) {
        return TypeHierarchy.of(type).classes().stream()
                .skip(1)
                .filter(each -> !Compilation.qualifiedName(each).matches("java\\.lang\\.(Object|Record)"))
                .allMatch(each ->
                        ElementFilter.methodsIn(each.getEnclosedElements()).isEmpty());
    }
}
