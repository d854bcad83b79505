package dev.casty.processor.read;

import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.MessageKind;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.model.declaration.ProvidedParameter;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeTableReader;
import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.util.ElementFilter;

/** Reads the constructors of an actor or behavior, and adds their argument types to the type table. */
record ConstructorReader(TypeReader types, TypeTableReader table) {
    List<Constructor> read(TypeElement actor) {
        return ElementFilter.constructorsIn(actor.getEnclosedElements()).stream()
                .map(this::read)
                .toList();
    }

    private Constructor read(ExecutableElement constructor) {
        var parameters = new ArrayList<Parameter>();
        var provisions = new ArrayList<ProvidedParameter>();
        var visibility = Visibility.PUBLIC;
        var resolved = true;
        for (var each : constructor.getParameters()) {
            var use = types.readWithVariables(each.asType(), each);
            var provided = Annotations.find(each, KnownTypes.PROVIDED);
            var parameter = new Parameter(
                    each.getSimpleName().toString(),
                    use.name(),
                    provided.isPresent() ? Role.PROVIDED : Role.ARGUMENT,
                    use.resolved() ? MessageKind.OTHER : MessageKind.UNRESOLVED,
                    types.origin(each));
            parameters.add(parameter);
            if (provided.isPresent()) {
                provisions.add(new ProvidedParameter(parameter, name(provided.get()), Annotations.isNullable(each)));
                // Only generated code in the actor's package refers to a provided type.
                visibility = use.visibility() == Visibility.PRIVATE ? Visibility.PRIVATE : visibility;
            } else {
                table.add(each.asType(), each);
                visibility = visibility.narrower(use.visibility());
            }
            resolved &= use.resolved();
        }
        types.recordUse(constructor);
        return new Constructor(
                Declarations.visibility(constructor),
                constructor.getTypeParameters().stream()
                        .map(each -> types.readVariable((TypeVariable) each.asType(), constructor))
                        .toList(),
                parameters,
                provisions,
                constructor.isVarArgs() && parameters.getLast().role() == Role.ARGUMENT,
                Annotations.has(constructor, KnownTypes.SAFE_VARARGS),
                constructor.getThrownTypes().stream()
                        .map(each -> types.readWithVariables(each, constructor).name())
                        .toList(),
                visibility,
                resolved,
                types.origin(constructor));
    }

    private String name(AnnotationMirror provided) {
        return Annotations.value(provided, "value")
                .map(each -> Annotations.text(each.getValue()).orElseGet(() -> {
                    types.markUnresolved();
                    return "";
                }))
                .orElse("");
    }
}
