package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;
import static dev.casty.processor.generate.output.SourceFile.getter;
import static dev.casty.processor.generate.output.SourceFile.listGetter;
import static dev.casty.processor.generate.output.SourceFile.stringGetter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.generate.output.CodeLists;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ProjectionModel;
import dev.casty.processor.model.declaration.Method;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import javax.lang.model.element.Modifier;

/** Generates the class that passes logged events to the handlers of a projection. */
public final class ProjectorWriter {
    private static final ClassName PROJECTOR = ClassName.get("dev.casty.spi", "Projector");
    private static final ClassName STRING = ClassName.get(String.class);
    private static final TypeName CONNECTIONS =
            ParameterizedTypeName.get(ClassName.get(Supplier.class), ProjectionModel.CONNECTION);

    private ProjectorWriter() {}

    // final class RevenueProjector extends Projector {
    //     RevenueProjector(Revenue projection) { super(1, "revenue", 1, "shop.Account"); this.projection = projection;
    // }
    // }
    public static GeneratedFile write(ProjectionModel projection) {
        var owner = projection.declaration().name();
        var file = new SourceFile(projection.declaration(), Set.of(), Set.of());
        var type = file.visibleClassBuilder(projection.projector())
                .addJavadoc("Runs a {@link $T}. Pass it to {@code system.projections().start}.\n", owner)
                .superclass(PROJECTOR)
                .addField(owner, "projection", Modifier.PRIVATE, Modifier.FINAL)
                .addMethod(MethodSpec.constructorBuilder()
                        .addJavadoc("Wraps an instance of the projection.\n")
                        .addModifiers(Modifier.PUBLIC)
                        .addParameter(owner, "projection")
                        .addStatement(
                                "super($L, $S, $L$L)",
                                RuntimeTypes.CODE_VERSION,
                                projection.name(),
                                projection.partitions(),
                                CodeLists.moreStrings(projection.emitters(), ProjectionModel.Emitter::stableName))
                        .addStatement(
                                "this.projection = $T.requireNonNull(projection, $S)", Objects.class, "projection")
                        .build())
                .addMethod(getter(
                        "projectionClass",
                        ParameterizedTypeName.get(ClassName.get(Class.class), RuntimeTypes.any()),
                        "$T.class",
                        owner))
                .addMethod(handledEvents(projection))
                .addMethod(handle(projection));
        if (!projection.partitionBy().isEmpty()) {
            type.addMethod(stringGetter("partitionBy", projection.partitionBy()));
        }
        if (projection.hasNamedKey()) {
            type.addMethod(partitionKey(projection));
        }
        if (projection.batchSize() != ProjectionModel.MAX_BATCH_SIZE) {
            type.addMethod(getter("batchSize", TypeName.INT, "$L", projection.batchSize()));
        }
        projection
                .resets()
                .forEach(each -> type.addMethod(SourceFile.overriding("reset", TypeName.BOOLEAN)
                        .addParameter(CONNECTIONS, "connection")
                        .addException(Exception.class)
                        .addStatement(call(each, CodeBlock.of("")))
                        .addStatement("return true")
                        .build()));
        return file.build(type);
    }

    // return List.of("shop.Account$Paid");
    private static MethodSpec handledEvents(ProjectionModel projection) {
        var names = projection.events().stream()
                .filter(each -> !each.handlers().isEmpty())
                .map(each -> CodeBlock.of("$S", each.stableName()))
                .collect(CodeBlock.joining(",$W"));
        return listGetter("handledEvents", STRING, names);
    }

    // if (logged.event() instanceof Paid event) { projection.paid(narrow(logged, event), connection.get()); return; }
    // throw unhandled(logged);
    private static MethodSpec handle(ProjectionModel projection) {
        var method = SourceFile.overriding("handle")
                .addParameter(ParameterizedTypeName.get(ProjectionModel.LOGGED, RuntimeTypes.any()), "logged")
                .addParameter(CONNECTIONS, "connection")
                .addException(Exception.class);
        for (var event : projection.events()) {
            method.beginControlFlow(
                    "if (logged.event() instanceof $T$L)",
                    event.name(),
                    event.handlers().isEmpty() ? "" : " event");
            event.handlers()
                    .forEach(each -> method.addStatement(call(
                            each.method(),
                            each.isWrapped()
                                    ? CodeBlock.of("$T.<$T>narrow(logged, event)", PROJECTOR, each.event())
                                    : CodeBlock.of("event"))));
            method.addStatement("return").endControlFlow();
        }
        return method.addStatement("throw unhandled(logged)").build();
    }

    // if (event instanceof Placed keyed) { return String.valueOf(keyed.customer()); }
    // return "";
    private static MethodSpec partitionKey(ProjectionModel projection) {
        var method = SourceFile.overriding("partitionKey", STRING).addParameter(Object.class, "event");
        projection.events().stream()
                .filter(each -> each.key() == ProjectionModel.Key.COMPONENT)
                .forEach(each -> method.beginControlFlow("if (event instanceof $T keyed)", each.name())
                        .addStatement("return $T.valueOf(keyed.$L())", STRING, projection.partitionBy())
                        .endControlFlow());
        return method.addStatement("return $S", "").build();
    }

    private static CodeBlock call(Method method, CodeBlock event) {
        return CodeBlock.of(
                "projection.$L($L)",
                method.name(),
                commaSeparated(
                        method.parameters(),
                        each -> ProjectionModel.isConnection(each) ? CodeBlock.of("connection.get()") : event));
    }
}
