package dev.casty.processor.generate;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.ProvidedParameter;
import dev.casty.processor.model.declaration.Visibility;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/** Generates the durable actor for a saga: a subclass whose handlers pass each message to the runtime's {@code SagaRun}. */
public final class SagaWriter {
    private static final ClassName RUN = ClassName.get("dev.casty.spi", "SagaRun");
    private static final ClassName STEP = ClassName.get("dev.casty.spi", "SagaStep");
    private static final ClassName PROGRESS = ClassName.get("dev.casty.spi", "SagaProgress");
    private static final ClassName REPLY_TO = ClassName.get("dev.casty", "ReplyTo");
    private static final ClassName STATUS = api("SagaStatus");
    private static final ClassName INTERCEPTOR = api("StepInterceptor");

    private final SagaModel saga;
    private final TypeSpec.Builder type;
    private final TypeName result;

    /** The field for each value that a method needs injected. */
    private final Map<Injected, String> fields = new LinkedHashMap<>();

    private record Injected(TypeName type, String name, boolean nullable) {
        static Injected of(ProvidedParameter provided) {
            return new Injected(provided.parameter().type().withoutAnnotations(), provided.name(), provided.nullable());
        }
    }

    private SagaWriter(SagaModel saga, TypeSpec.Builder type) {
        this.saga = saga;
        this.type = type;
        result = saga.ends().stream()
                .map(each -> each.method().returnType().box())
                .findFirst()
                .orElse(STATUS);
        saga.methods()
                .flatMap(each -> each.provided().stream())
                .forEach(each ->
                        fields.putIfAbsent(Injected.of(each), each.parameter().name() + "_" + fields.size()));
    }

    public static GeneratedFile write(SagaModel saga) {
        var file = new SourceFile(
                saga.declaration(), Set.of(), has(saga, "SuppressWarnings") ? Set.of() : saga.warnings());
        var writer = new SagaWriter(saga, file.visibleClassBuilder(saga.actor()));
        writer.addHeader();
        writer.addConstructor();
        writer.addHandlers();
        writer.addAccessors();
        return new GeneratedFile.Source(file.build(writer.type));
    }

    /**
     * Returns empty classes in place of those that a saga gets. After an error the compiler runs no further round, so every use of them
     * would be a follow-up error.
     */
    public static List<GeneratedFile> placeholders(SagaModel saga) {
        var file = new SourceFile(saga.declaration(), Set.of(), Set.of());
        var prefix = saga.context().simpleName().replaceFirst("Context$", "");
        return Stream.of(saga.actor(), saga.context(), saga.context().peerClass(prefix + "Ref"))
                .<GeneratedFile>map(each -> new GeneratedFile.Source(file.build(file.visibleClassBuilder(each))))
                .toList();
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

    private static boolean has(SagaModel saga, String annotation) {
        return saga.annotations().stream()
                .anyMatch(each -> each.type() instanceof ClassName name
                        && name.simpleName().equals(annotation));
    }

    // @Actor @Durable @Prefix("Trip") @Keyed("trip")
    // final class TripSaga extends Trip implements SagaActor<Booking> {
    private void addHeader() {
        var owner = saga.declaration().name();
        type.addJavadoc("The actor that runs a {@link $T}.\n", owner)
                .addAnnotation(annotation("Actor"))
                .addAnnotations(saga.annotations())
                .superclass(owner)
                .addSuperinterface(ParameterizedTypeName.get(ClassName.get("dev.casty.spi", "SagaActor"), result))
                .addField(PROGRESS, "sagaProgress")
                .addField(FieldSpec.builder(waiters(), "sagaWaiters")
                        .initializer("new $T<>()", ArrayList.class)
                        .build());
        if (!has(saga, "Durable")) {
            type.addAnnotation(annotation("Durable"));
        }
        if (!has(saga, "Prefix")) {
            type.addAnnotation(annotation("Prefix", String.join("_", owner.simpleNames())));
        }
    }

    private TypeName waiters() {
        return ParameterizedTypeName.get(ClassName.get(List.class), ParameterizedTypeName.get(REPLY_TO, result));
    }

    // TripSaga(String id, @Provided Agency agency_0, @Provided Optional<StepInterceptor> sagaInterceptor) {
    //     super(id);
    private void addConstructor() {
        var inherited = saga.constructors().getFirst();
        var constructor = MethodSpec.constructorBuilder().addExceptions(inherited.thrown());
        if (inherited.visibility() == Visibility.PUBLIC
                || saga.declaration().effectiveVisibility() == Visibility.PUBLIC) {
            constructor.addModifiers(Modifier.PUBLIC);
        }
        for (var each : inherited.parameters()) {
            constructor.addParameter(inherited.providedParameters().stream()
                    .filter(provided -> provided.parameter().equals(each))
                    .findFirst()
                    .map(provided -> injected(Injected.of(provided), each.name()))
                    .orElseGet(() ->
                            ParameterSpec.builder(each.type(), each.name()).build()));
        }
        constructor.addStatement(
                "super($L)",
                inherited.parameters().stream().map(Parameter::name).collect(Collectors.joining(", ")));
        var all = new LinkedHashMap<>(fields);
        all.put(
                new Injected(ParameterizedTypeName.get(ClassName.get(Optional.class), INTERCEPTOR), "", false),
                "sagaInterceptor");
        all.forEach((value, name) -> {
            type.addField(value.type(), name, Modifier.PRIVATE, Modifier.FINAL, Modifier.TRANSIENT);
            constructor.addParameter(injected(value, name)).addStatement("this.$1L = $1L", name);
        });
        type.addMethod(constructor.build());
    }

    private static ParameterSpec injected(Injected value, String name) {
        var nullable = AnnotationSpec.builder(ClassName.get("org.jspecify.annotations", "Nullable"))
                .build();
        return ParameterSpec.builder(value.nullable() ? value.type().annotated(nullable) : value.type(), name)
                .addAnnotation(
                        value.name().isEmpty()
                                ? AnnotationSpec.builder(annotation("Provided")).build()
                                : annotation("Provided", value.name()))
                .build();
    }

    // @On
    // void sagaRunCar(RunCar message, TripContext ctx) throws Exception {
    //     SagaRun.of(this, ctx).run("car", message);
    // }
    private void addHandlers() {
        var start = saga.starts().getFirst();
        add(
                handler("Start", start.messages().getFirst().type(), STATUS),
                "start(message, (id, body) -> $L)",
                call(start));
        for (var step : saga.steps()) {
            if (step.kind() == SagaModel.Kind.AWAIT) {
                add(
                        handler(
                                "Await" + step.identifier(),
                                step.body().messages().getFirst().type(),
                                STATUS),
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
                handler("Timeout", saga.actor().nestedClass("StepTimeout"), TypeName.VOID)
                        .addAnnotation(AnnotationSpec.builder(annotation("Retry"))
                                .addMember("maxAttempts", "$T.MAX_VALUE", Integer.class)
                                .build()),
                "timeout(message.step())");
        add(handler("Status", api("GetStatus"), STATUS), "status()");
        add(handler("Cancel", api("Cancel"), STATUS), "cancel(message.reason(), false)");
        add(handler("Abort", api("Abort"), STATUS), "cancel(message.reason(), true)");
        add(handler("Resume", api("Resume"), STATUS), "resume()");
        add(
                handler("Await", api("GetResult"), TypeName.VOID)
                        .addParameter(ParameterizedTypeName.get(REPLY_TO, result), "replyTo")
                        .addException(api("SagaFailedException")),
                "result(replyTo)");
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
        return MethodSpec.methodBuilder("saga" + name)
                .addAnnotation(annotation("On"))
                .returns(reply)
                .addParameter(message, "message")
                .addParameter(saga.context(), "ctx")
                .addException(Exception.class);
    }

    private void add(MethodSpec.Builder handler, String call, Object... arguments) {
        var prefix = handler.build().returnType().equals(TypeName.VOID) ? "" : "return ";
        type.addMethod(handler.addStatement("$L$T.of(this, ctx).$L", prefix, RUN, CodeBlock.of(call, arguments))
                .build());
    }

    private CodeBlock call(SagaModel.SagaMethod target) {
        return CodeBlock.of(
                "this.$L($L)",
                target.method().name(),
                target.method().parameters().stream()
                        .map(each -> switch (each.role()) {
                            case CONTEXT -> CodeBlock.of("ctx");
                            case ARGUMENT -> CodeBlock.of("id");
                            case MESSAGE -> CodeBlock.of("($T) body", each.type());
                            default ->
                                CodeBlock.of(
                                        "$L",
                                        target.provided().stream()
                                                .filter(provided ->
                                                        provided.parameter().equals(each))
                                                .map(provided -> fields.get(Injected.of(provided)))
                                                .findFirst()
                                                .orElseThrow());
                        })
                        .collect(CodeBlock.joining(", ")));
    }

    private void addAccessors() {
        type.addMethod(SourceFile.overriding("sagaSteps", ParameterizedTypeName.get(ClassName.get(List.class), STEP))
                        .addParameter(RuntimeTypes.ANY_CONTEXT, "context")
                        .addStatement("var ctx = ($T) context", saga.context())
                        .addStatement(
                                "return $T.of(\n$L)",
                                List.class,
                                saga.steps().stream().map(this::describe).collect(CodeBlock.joining(",\n")))
                        .build())
                .addMethod(getter("sagaProgress", PROGRESS, CodeBlock.of("sagaProgress"))
                        .build())
                .addMethod(SourceFile.overriding("sagaProgress")
                        .addParameter(PROGRESS, "progress")
                        .addStatement("sagaProgress = progress")
                        .build())
                .addMethod(getter("sagaWaiters", waiters(), CodeBlock.of("sagaWaiters"))
                        .build())
                .addMethod(getter(
                                "sagaTimeout",
                                ClassName.OBJECT,
                                CodeBlock.of("new $T(step)", saga.actor().nestedClass("StepTimeout")))
                        .addParameter(String.class, "step")
                        .build())
                .addMethod(getter(
                                "sagaResult",
                                result,
                                saga.ends().stream()
                                        .map(this::call)
                                        .findFirst()
                                        .orElse(CodeBlock.of("sagaProgress.status()")))
                        .addException(Exception.class)
                        .build())
                .addMethod(getter("sagaInterceptor", INTERCEPTOR, CodeBlock.of("sagaInterceptor.orElse(null)"))
                        .build());
    }

    private static MethodSpec.Builder getter(String name, TypeName returned, CodeBlock value) {
        return SourceFile.overriding(name, returned).addStatement("return $L", value);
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
        undoOf(step)
                .ifPresent(undo -> all.add(
                        ".undo(new $T(), (id, body) -> $L)",
                        saga.actor().nestedClass("Undo" + step.identifier()),
                        call(undo)));
        if (step.isRetired()) {
            all.add(".retired($S)", step.replacement().orElse(""));
        }
        if (step.isRetired() && step.replacement().isEmpty()) {
            all.add(".when(() -> false)");
        } else if (step.when() != null) {
            all.add(".when(() -> $L)", call(step.when().candidates().getFirst()));
        }
        if (step.timeout() != null) {
            all.add(".timeout(() -> $L)", SupervisionWriter.duration(step.timeout()));
        }
        if (step.kind() == SagaModel.Kind.STEP) {
            all.add(".reach($T.$L)", STEP.nestedClass("Reach"), step.reach());
        }
        return all.add(step.isOptional() ? ".optional()" : "")
                .add(step.isPointOfNoReturn() ? ".pointOfNoReturn()" : "")
                .build();
    }
}
