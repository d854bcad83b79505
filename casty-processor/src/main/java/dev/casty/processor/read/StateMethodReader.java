package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.handler.MethodReader;
import dev.casty.processor.read.type.TypeTableReader;
import java.util.List;

/** Reads an actor's {@code @SaveState} and {@code @LoadState} methods. */
final class StateMethodReader {
    private final MethodReader methods;
    private final TypeTableReader table;

    StateMethodReader(MethodReader methods, TypeTableReader table) {
        this.methods = methods;
        this.table = table;
    }

    record Found(List<Method> saves, List<Method> loads) {}

    Found read(List<Members.Member> members) {
        for (var each : annotated(members, KnownTypes.SAVE_STATE)) {
            table.add(methods.typeOf(each.method()).getReturnType(), each.method());
        }
        return new Found(methods(members, KnownTypes.SAVE_STATE), methods(members, KnownTypes.LOAD_STATE));
    }

    private List<Method> methods(List<Members.Member> members, ClassName annotation) {
        return annotated(members, annotation).stream()
                .map(each -> methods.read(each.method(), (type, erased) -> Role.ARGUMENT))
                .toList();
    }

    private static List<Members.Member> annotated(List<Members.Member> members, ClassName annotation) {
        return members.stream()
                .filter(each -> each.annotations().contains(annotation))
                .toList();
    }
}
