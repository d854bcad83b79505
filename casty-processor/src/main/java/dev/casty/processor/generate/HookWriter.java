package dev.casty.processor.generate;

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
            switch (each.kind()) {
                case ON_START -> dispatch.addMethod(call(actor, each, hookMethod("start", actor)));
                case ON_STOP -> dispatch.addMethod(call(actor, each, hookMethod("stop", actor)));
                case PRE_RESTART ->
                    dispatch.addMethod(call(
                            actor,
                            each,
                            hookMethod("preRestart", actor)
                                    .addParameter(RuntimeTypes.THROWABLE, "cause")
                                    .addParameter(TypeName.get(Object.class), "message")));
                case POST_RESTART ->
                    dispatch.addMethod(call(
                            actor,
                            each,
                            hookMethod("postRestart", actor).addParameter(RuntimeTypes.THROWABLE, "cause")));
                case ON_CHILD_FAILURE -> addChildFailed(actor, each, dispatch);
            }
        }
    }

    // @Override
    // public boolean decidesChildFailures() {
    //     return true;
    // }
    //
    // @Override
    // public Directive childFailed(Cart actor, ActorRef child, Throwable cause, GeneratedContext<?> context)
    //         throws Throwable {
    //     return actor.decide(child, cause);
    // }
    private static void addChildFailed(ActorModel actor, Hook hook, TypeSpec.Builder dispatch) {
        dispatch.addMethod(SourceFile.overriding("decidesChildFailures", TypeName.BOOLEAN)
                .addStatement("return true")
                .build());
        dispatch.addMethod(call(
                actor,
                hook,
                hookMethod("childFailed", actor)
                        .returns(RuntimeTypes.DIRECTIVE)
                        .addParameter(RuntimeTypes.ACTOR_REF, "child")
                        .addParameter(RuntimeTypes.THROWABLE, "cause")));
    }

    // @Override
    // public void start(Cart actor, GeneratedContext<?> context) throws Throwable {
    //     actor.begin((CartContext) context);
    // }
    private static MethodSpec.Builder hookMethod(String name, ActorModel actor) {
        return SourceFile.overriding(name)
                .addException(RuntimeTypes.THROWABLE)
                .addParameter(actor.declaration().name(), "actor");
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
