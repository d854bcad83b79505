package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Hook;
import dev.casty.processor.model.Hook.Kind;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import java.util.ArrayList;
import java.util.List;

/** Reads the hooks among the methods of an actor. */
public record HookReader(MethodReader methods) {

    public List<Hook> read(List<Members.Member> members) {
        var hooks = new ArrayList<Hook>();
        for (var kind : Kind.values()) {
            Members.annotated(members, KnownTypes.annotation(kind.annotation()))
                    .forEach(each ->
                            hooks.add(new Hook(kind, methods.read(each.method(), erased -> role(kind, erased)))));
        }
        return hooks;
    }

    private static Role role(Kind kind, TypeName type) {
        return switch (kind) {
            case ON_START, ON_STOP -> Role.UNKNOWN;
            case PRE_RESTART -> type.equals(ClassName.OBJECT) ? Role.FAILED_MESSAGE : cause(type);
            case POST_RESTART -> cause(type);
            case ON_CHILD_FAILURE -> type.equals(KnownTypes.ACTOR_REF) ? Role.CHILD : cause(type);
        };
    }

    private static Role cause(TypeName type) {
        return type.equals(KnownTypes.THROWABLE) ? Role.CAUSE : Role.UNKNOWN;
    }
}
