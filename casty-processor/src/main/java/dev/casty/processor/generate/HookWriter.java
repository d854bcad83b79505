package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.SourceFile.getter;

import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Hook;

/** Generates the dispatch methods that call an actor's lifecycle hooks. */
final class HookWriter {
    private HookWriter() {}

    static void addHooks(ActorModel actor, TypeSpec.Builder dispatch) {
        for (var each : actor.hooks()) {
            var method = switch (each.kind()) {
                case ON_START -> beginAnnounced("start", "hasStartHook", actor, dispatch);
                case ON_STOP -> beginAnnounced("stop", "hasStopHook", actor, dispatch);
                case PRE_RESTART ->
                    hookMethod("preRestart", actor)
                            .addParameter(RuntimeTypes.THROWABLE, "cause")
                            .addParameter(Object.class, "message");
                case POST_RESTART -> hookMethod("postRestart", actor).addParameter(RuntimeTypes.THROWABLE, "cause");
                case ON_CHILD_FAILURE -> beginChildFailed(actor, dispatch);
            };
            dispatch.addMethod(call(actor, each, method));
        }
    }

    // @Override
    // public boolean hasStartHook() {
    //     return true;
    // }
    private static MethodSpec.Builder beginAnnounced(
            String name, String flag, ActorModel actor, TypeSpec.Builder dispatch) {
        dispatch.addMethod(getter(flag, TypeName.BOOLEAN, "true"));
        return hookMethod(name, actor);
    }

    // @Override
    // public Directive childFailed(Cart actor, ActorRef child, Throwable cause, GeneratedContext<?> context)
    //         throws Throwable {
    //     return actor.decide(child, cause);
    // }
    private static MethodSpec.Builder beginChildFailed(ActorModel actor, TypeSpec.Builder dispatch) {
        return beginAnnounced("childFailed", "decidesChildFailures", actor, dispatch)
                .returns(RuntimeTypes.DIRECTIVE)
                .addParameter(RuntimeTypes.ACTOR_REF, "child")
                .addParameter(RuntimeTypes.THROWABLE, "cause");
    }

    // @Override
    // public void start(Cart actor, GeneratedContext<?> context) throws Throwable {
    //     actor.begin((CartContext) context);
    // }
    private static MethodSpec.Builder hookMethod(String name, ActorModel actor) {
        return SourceFile.overriding(name).addException(RuntimeTypes.THROWABLE).addParameter(actor.name(), "actor");
    }

    private static MethodSpec call(ActorModel actor, Hook hook, MethodSpec.Builder method) {
        method.addParameter(RuntimeTypes.ANY_CONTEXT, "context");
        var arguments = new CallArguments(actor).of(hook.method());
        return method.addStatement(
                        hook.kind() == Hook.Kind.ON_CHILD_FAILURE ? "return actor.$L($L)" : "actor.$L($L)",
                        hook.method().name(),
                        arguments)
                .build();
    }
}
