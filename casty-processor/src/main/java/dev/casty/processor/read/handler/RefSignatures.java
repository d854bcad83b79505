package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.operation.Signature;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * Lists the signatures of a ref that an operation can't have. The lookups, such as {@code find}, are left out, because
 * they take the system, which is no sensible argument.
 */
final class RefSignatures {
    private static final ClassName POSITION = ClassName.get("dev.casty.stream", "EventPosition");

    private RefSignatures() {}

    static Set<Signature> of(Compilation compilation, TypeElement actor, List<Constructor> constructors) {
        var taken = new HashSet<Signature>();
        compilation.find(KnownTypes.GENERATED_REF.canonicalName()).stream()
                .flatMap(each -> TypeHierarchy.of(each).classes().stream())
                .flatMap(each -> ElementFilter.methodsIn(each.getEnclosedElements()).stream())
                .filter(each -> !each.getModifiers().contains(Modifier.PRIVATE))
                .forEach(each -> taken.add(signatureOf(compilation, each)));
        taken.add(Signature.of("codec", List.of()));
        for (var each : constructors) {
            taken.add(Signature.of(
                    "spec", each.arguments().stream().map(Parameter::type).toList()));
        }
        if (Annotations.has(actor, KnownTypes.annotation("Emits"))) {
            taken.add(Signature.of("events", List.of(POSITION)));
        }
        if (Annotations.has(actor, KnownTypes.annotation("EventLog"))) {
            taken.add(Signature.of("history", List.of()));
        }
        return taken;
    }

    private static Signature signatureOf(Compilation compilation, ExecutableElement method) {
        return Signature.of(
                method.getSimpleName().toString(),
                method.getParameters().stream()
                        .map(each -> TypeName.get(compilation.types().erasure(each.asType())))
                        .toList());
    }
}
