package dev.casty.processor.read;

import dev.casty.processor.model.Constructor;
import dev.casty.processor.model.MessageForm;
import dev.casty.processor.model.Parameter;
import dev.casty.processor.model.Parameter.Role;
import dev.casty.processor.model.Provision;
import dev.casty.processor.model.Visibility;
import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.util.ElementFilter;

/** Reads the constructors of an actor or behavior, and adds their argument types to the type table. */
final class ConstructorReader {
    private final TypeReader types;
    private final TypeTableReader table;

    ConstructorReader(TypeReader types, TypeTableReader table) {
        this.types = types;
        this.table = table;
    }

    List<Constructor> read(TypeElement actor) {
        return ElementFilter.constructorsIn(actor.getEnclosedElements()).stream()
                .map(this::read)
                .toList();
    }

    private Constructor read(ExecutableElement constructor) {
        var parameters = new ArrayList<Parameter>();
        var provisions = new ArrayList<Provision>();
        var reach = Visibility.PUBLIC;
        var resolved = true;
        for (var each : constructor.getParameters()) {
            var use = types.readOpen(each.asType(), each);
            var provided = Annotations.find(each, Names.PROVIDED);
            var parameter = new Parameter(
                    each.getSimpleName().toString(),
                    use.name(),
                    provided.isPresent() ? Role.PROVIDED : Role.ARGUMENT,
                    use.resolved() ? MessageForm.OTHER : MessageForm.UNRESOLVED,
                    types.origin(each));
            parameters.add(parameter);
            if (provided.isPresent()) {
                provisions.add(new Provision(parameter, name(provided.get()), Annotations.isNullable(each)));
                // Only generated code in the actor's package refers to a provided type.
                reach = use.reach() == Visibility.PRIVATE ? Visibility.PRIVATE : reach;
            } else {
                table.add(each.asType(), each);
                reach = reach.and(use.reach());
            }
            resolved &= use.resolved();
        }
        types.uses(constructor);
        return new Constructor(
                Declarations.visibility(constructor),
                constructor.getTypeParameters().stream()
                        .map(each -> types.readVariable((TypeVariable) each.asType(), each))
                        .toList(),
                parameters,
                provisions,
                constructor.isVarArgs() && parameters.getLast().role() == Role.ARGUMENT,
                Annotations.has(constructor, Names.SAFE_VARARGS),
                constructor.getThrownTypes().stream()
                        .map(each -> types.readOpen(each, constructor).name())
                        .toList(),
                reach,
                resolved,
                types.origin(constructor));
    }

    private String name(AnnotationMirror provided) {
        return Annotations.value(provided, "value")
                .map(each -> Annotations.text(each.getValue()).orElseGet(() -> {
                    types.unresolved();
                    return "";
                }))
                .orElse("");
    }
}
