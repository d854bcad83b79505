package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;
import static dev.casty.processor.generate.output.SourceFile.getter;
import static dev.casty.processor.generate.output.SourceFile.listGetter;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.StepEffects.Trait;
import dev.casty.processor.model.declaration.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Generates the durable actor for a saga: a subclass whose handlers pass each message to the runtime's {@code SagaRun}. */
public final class SagaWriter {
    private static final ClassName RUN = ClassName.get("dev.casty.spi", "SagaRun");
    private static final ClassName STEP = ClassName.get("dev.casty.spi", "SagaStep");
    private static final ClassName PROGRESS = ClassName.get("dev.casty.spi", "SagaProgress");
    private static final ClassName REPLY_TO = ClassName.get("dev.casty", "ReplyTo");
    private static final ClassName STATUS = SagaModel.STATUS;

    private final SagaModel saga;
    private final TypeSpec.Builder type;
    private final TypeName result;

    private final SagaConstructorWriter constructor;
    private final FieldSpec progress;
    private final FieldSpec waiters;

    private SagaWriter(SagaModel saga, TypeSpec.Builder type) {
        this.saga = saga;
        this.type = type;
        result = saga.ends().stream()
                .map(each -> each.method().returnType().box())
                .findFirst()
                .orElse(STATUS);
        constructor = new SagaConstructorWriter(saga);
        progress = storedField(PROGRESS, SagaModel.PROGRESS).build();
        var replies = ParameterizedTypeName.get(ClassName.get(List.class), ParameterizedTypeName.get(REPLY_TO, result));
        waiters = storedField(replies, SagaModel.WAITERS)
                .initializer("new $T<>()", ArrayList.class)
                .build();
    }

    // @StableName("sagaProgress")
    // SagaProgress sagaProgress_;
    private FieldSpec.Builder storedField(TypeName fieldType, String storedName) {
        var name = saga.freeFieldName(storedName);
        var field = FieldSpec.builder(fieldType, name);
        return name.equals(storedName) ? field : field.addAnnotation(annotation("StableName", storedName));
    }

    public static GeneratedFile write(SagaModel saga) {
        var file = new SourceFile(
                saga.declaration(), Set.of(), saga.isAnnotated("SuppressWarnings") ? Set.of() : saga.warnings());
        var writer = new SagaWriter(saga, file.visibleClassBuilder(saga.actor()));
        writer.addHeader();
        writer.constructor.emit(writer.type);
        writer.addHandlers();
        writer.addAccessors();
        writer.addStatusMethods();
        return file.build(writer.type);
    }

    /**
     * Returns empty classes in place of those that a saga gets. After an error the compiler runs no further round, so
     * every use of them would be a follow-up error.
     *
     * <p>Nothing uses the dispatch class, but its earlier version doesn't compile against an empty actor. Eclipse would
     * delete that file, and then abort the build if a later pass looks for the class.
     */
    public static List<GeneratedFile> placeholders(SagaModel saga) {
        var file = new SourceFile(saga.declaration(), Set.of(), Set.of());
        var context = saga.context();
        var prefix = context.simpleName().replaceFirst("Context$", "");
        return Stream.of(
                        saga.actor(),
                        context,
                        context.peerClass(prefix + "Ref"),
                        context.peerClass(prefix + "Dispatch"))
                .map(each -> file.build(file.visibleClassBuilder(each)))
                .toList();
    }

    // @Override
    // public List<String> sagaSteps() {
    //     return List.of("flight", "car");
    // }
    static void addStepNames(ActorModel actor, TypeSpec.Builder dispatch) {
        addNames("sagaSteps", actor.steps(), dispatch);
        addNames(
                "retiredSagaSteps",
                actor.steps().stream().filter(SagaModel.Step::isRetired).toList(),
                dispatch);
    }

    private static void addNames(String method, List<SagaModel.Step> steps, TypeSpec.Builder dispatch) {
        if (!steps.isEmpty()) {
            var names = commaSeparated(steps, each -> CodeBlock.of("$S", each.name()));
            dispatch.addMethod(listGetter(method, ClassName.get(String.class), names));
        }
    }

    private static ClassName api(String name) {
        return ClassName.get("dev.casty.saga", name);
    }

    private static ClassName annotation(String name) {
        return ClassName.get("dev.casty.annotation", name);
    }

    private static AnnotationSpec annotation(String name, String value) {
        return AnnotationSpec.builder(annotation(name))
                .addMember("value", "$S", value)
                .build();
    }

    // @Actor @Durable @Prefix("Trip") @Keyed("trip")
    // final class TripSaga extends Trip implements SagaActor<Booking> {
    private void addHeader() {
        var owner = saga.declaration().name();
        var actor = AnnotationSpec.builder(annotation("Actor"));
        saga.refusals().forEach(each -> actor.addMember("refusals", each));
        type.addJavadoc("The actor that runs a {@link $T}.\n", owner)
                .addAnnotation(actor.build())
                .addAnnotations(saga.annotations())
                .superclass(owner)
                .alwaysQualify(saga.memberNames().toArray(String[]::new))
                .addSuperinterface(ParameterizedTypeName.get(ClassName.get("dev.casty.spi", "SagaActor"), result))
                .addField(progress)
                .addField(waiters);
        if (!saga.isAnnotated("Durable")) {
            type.addAnnotation(annotation("Durable"));
        }
        if (!saga.isAnnotated("Prefix")) {
            type.addAnnotation(annotation("Prefix", String.join("_", owner.simpleNames())));
        }
    }

    // @On
    // void sagaRunCar(RunCar message, TripContext ctx) throws Exception {
    //     SagaRun.of(this, ctx).run("car", message);
    // }
    private void addHandlers() {
        var start = saga.starts().getFirst();
        add(
                retriedHandler("Start", start.messages().getFirst().type(), STATUS),
                "start(message, (id, body) -> $L)",
                call(start));
        for (var step : saga.steps()) {
            if (step.kind() == SagaModel.Kind.AWAIT) {
                add(
                        handler(
                                        "Await" + step.identifier(),
                                        step.body().messages().getFirst().type(),
                                        STATUS)
                                .addAnnotation(retry(step.body().settings())),
                        "offer($S, message)",
                        step.name());
            } else if (step.kind() == SagaModel.Kind.STEP) {
                addTrigger("Run" + step.identifier(), step.body(), "run", step);
                undoOf(step).ifPresent(undo -> addTrigger("Undo" + step.identifier(), undo, "undo", step));
            }
        }
        addMessage(
                "StepTimeout",
                MethodSpec.constructorBuilder()
                        .addParameter(String.class, "step")
                        .build());
        add(
                retriedHandler("Timeout", saga.actor().nestedClass("StepTimeout"), TypeName.VOID),
                "timeout(message.step())");
        add(handler("Status", api("GetStatus"), STATUS), "status()");
        add(retriedHandler("Cancel", api("Cancel"), STATUS), "cancel(message.reason(), false)");
        add(retriedHandler("Abort", api("Abort"), STATUS), "cancel(message.reason(), true)");
        add(retriedHandler("Resolve", SagaModel.RESOLVE, STATUS), "resolve(message)");
        add(retriedHandler("Resume", api("Resume"), STATUS), "resume()");
        add(
                handler("Await", api("GetResult"), TypeName.VOID)
                        .addParameter(ParameterizedTypeName.get(REPLY_TO, result), "replyTo")
                        .addException(api("SagaFailedException")),
                "result(replyTo)");
    }

    /** Giving up a delivery would leave the saga waiting, so it has no limit unless the declared {@code @Retry} sets one. */
    private static AnnotationSpec retry(List<AnnotationSpec> declared) {
        var retry = declared.stream()
                .findFirst()
                .orElseGet(() -> AnnotationSpec.builder(annotation("Retry")).build());
        return retry.members().containsKey("maxAttempts")
                ? retry
                : retry.toBuilder()
                        .addMember("maxAttempts", "$T.UNLIMITED", annotation("Retry"))
                        .build();
    }

    private static Optional<SagaModel.SagaMethod> undoOf(SagaModel.Step step) {
        return Optional.ofNullable(step.undo()).map(each -> each.candidates().getFirst());
    }

    private void addTrigger(String name, SagaModel.SagaMethod method, String operation, SagaModel.Step step) {
        addMessage(name, MethodSpec.constructorBuilder().build());
        add(
                handler(name, saga.actor().nestedClass(name), TypeName.VOID).addAnnotations(method.settings()),
                "$L($S, message)",
                operation,
                step.name());
    }

    private void addMessage(String name, MethodSpec components) {
        type.addType(TypeSpec.recordBuilder(name)
                .addAnnotation(annotation("StableName", saga.stableName() + "$" + name))
                .recordConstructor(components)
                .build());
    }

    private MethodSpec.Builder handler(String name, TypeName message, TypeName reply) {
        return MethodSpec.methodBuilder(saga.freeName("saga" + name))
                .addAnnotation(annotation("On"))
                .returns(reply)
                .addParameter(message, "message")
                .addParameter(context(), "ctx")
                .addException(Exception.class);
    }

    /** JavaPoet never qualifies a class of the same package, even if a member of the saga hides it. */
    private ClassName context() {
        var context = saga.context();
        return saga.memberNames().contains(context.simpleName()) ? ClassName.get("", context.canonicalName()) : context;
    }

    /** Returns a handler whose deliveries are retried without a limit. */
    private MethodSpec.Builder retriedHandler(String name, TypeName message, TypeName reply) {
        return handler(name, message, reply).addAnnotation(retry(List.of()));
    }

    private void add(MethodSpec.Builder handler, String call, Object... arguments) {
        var prefix = handler.build().returnType().equals(TypeName.VOID) ? "" : "return ";
        type.addMethod(handler.addStatement("$L$T.of(this, ctx).$L", prefix, RUN, CodeBlock.of(call, arguments))
                .build());
    }

    private CodeBlock call(SagaModel.SagaMethod target) {
        return CodeBlock.of(
                isOverridden(target) ? "super.$L($L)" : "this.$L($L)",
                target.method().name(),
                commaSeparated(target.method().parameters(), each -> switch (each.role()) {
                    case CONTEXT -> CodeBlock.of("ctx");
                    case ARGUMENT -> CodeBlock.of("id");
                    case MESSAGE -> CodeBlock.of("($T) body", each.type());
                    default ->
                        CodeBlock.of(
                                "$L",
                                target.provided().stream()
                                        .filter(provided -> provided.parameter().equals(each))
                                        .map(constructor::field)
                                        .findFirst()
                                        .orElseThrow());
                }));
    }

    /** Whether a method has the signature of the generated one that calls the {@code @End} method. */
    private static boolean isOverridden(SagaModel.SagaMethod target) {
        return target.method().name().equals("sagaResult")
                && target.method().parameters().isEmpty();
    }

    private void addAccessors() {
        boolean usesStepIds = saga.methods()
                .anyMatch(each ->
                        !each.method().parameters(Parameter.Role.ARGUMENT).isEmpty());
        type.addMethod(SourceFile.overriding("sagaSteps", ParameterizedTypeName.get(ClassName.get(List.class), STEP))
                        .addParameter(RuntimeTypes.ANY_CONTEXT, "context")
                        .addStatement("var ctx = ($T) context", context())
                        .addStatement(
                                "return $T.of(\n$L)",
                                List.class,
                                saga.steps().stream().map(this::describe).collect(CodeBlock.joining(",\n")))
                        .build())
                .addMethod(getter("sagaProgress", PROGRESS, "$N", progress))
                .addMethod(SourceFile.overriding("sagaProgress")
                        .addParameter(PROGRESS, "progress")
                        .addStatement("$N = progress", progress)
                        .build())
                .addMethod(getter("sagaUsesStepIds", TypeName.BOOLEAN, "$L", usesStepIds))
                .addMethod(getter("sagaWaiters", waiters.type(), "$N", waiters))
                .addMethod(SourceFile.overriding("sagaTimeout", ClassName.OBJECT)
                        .addParameter(String.class, "step")
                        .addStatement("return new $T(step)", saga.actor().nestedClass("StepTimeout"))
                        .build())
                .addMethod(SourceFile.overriding("sagaResult", result)
                        .addStatement(
                                "return $L",
                                saga.ends().stream()
                                        .map(this::call)
                                        .findFirst()
                                        .orElse(CodeBlock.of("$N.status()", progress)))
                        .addExceptions(
                                saga.ends().stream().anyMatch(SagaWriter::isOverridden)
                                        ? List.of()
                                        : List.of(ClassName.get(Exception.class)))
                        .build())
                .addMethod(getter(
                        "sagaInterceptor",
                        SagaConstructorWriter.INTERCEPTOR,
                        "$L.orElse(null)",
                        constructor.interceptorField()));
    }

    // @Override
    // public SagaStatus status() {
    //     return SagaProgress.statusOf(sagaProgress);
    // }
    private void addStatusMethods() {
        for (var name : saga.statusMethods()) {
            type.addMethod(getter(name, STATUS, "$T.statusOf($N)", PROGRESS, progress));
        }
    }

    // SagaStep.step("car", new RunCar(), (id, body) -> this.car(id)).undo(new UndoCar(), (id, body) ->
    // this.cancelCar(id))
    private CodeBlock describe(SagaModel.Step step) {
        var code = switch (step.kind()) {
            case STEP ->
                CodeBlock.of(
                        "$T.step($S, new $T(), (id, body) -> $L)",
                        STEP,
                        step.name(),
                        saga.actor().nestedClass("Run" + step.identifier()),
                        call(step.body()));
            case AWAIT -> CodeBlock.of("$T.await($S, (id, body) -> $L)", STEP, step.name(), call(step.body()));
            case SLEEP -> CodeBlock.of("$T.sleep($S).timeout(() -> $L)", STEP, step.name(), call(step.body()));
        };
        var all = code.toBuilder();
        var contract = step.contract();
        undoOf(step)
                .ifPresent(undo -> all.add(
                        ".undo(new $T(), (id, body) -> $L)",
                        saga.actor().nestedClass("Undo" + step.identifier()),
                        call(undo)));
        if (step.isRetired()) {
            all.add(".retired($S)", step.replacement().orElse(""));
        }
        if (step.when() != null) {
            all.add(".when(() -> $L)", call(step.when().candidates().getFirst()));
        }
        if (step.timeout() != null) {
            all.add(".timeout(() -> $L)", SupervisionWriter.duration(step.timeout()));
        }
        if (step.kind() == SagaModel.Kind.STEP && contract.reachesActors()) {
            all.add(".withActors()");
        }
        if (step.effects().has(Trait.IS_TRANSPARENT)) {
            all.add(".transactional()");
        }
        all.add(contract.requests() ? ".requests()" : "")
                .add(step.hasUndeclaredRequest() ? ".withUndeclaredRequest()" : "");
        if (step.undo() != null) {
            all.add(contract.takesService() ? ".withService()" : "")
                    .add(contract.hasAbstractService() ? ".withAbstractService()" : "");
        }
        return all.add(step.isOptional() ? ".optional()" : "")
                .add(step.isFinal() ? ".pointOfNoReturn()" : "")
                .add(step.trustsRefusal() ? ".trustRefusal()" : "")
                .build();
    }
}
