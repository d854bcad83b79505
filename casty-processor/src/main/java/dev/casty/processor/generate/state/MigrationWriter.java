package dev.casty.processor.generate.state;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;
import static dev.casty.processor.generate.output.SourceFile.getter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.codec.CodecTable;
import dev.casty.processor.generate.codec.SignatureWriter;
import dev.casty.processor.generate.codec.ValueCode;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Migration;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.TypeShape.Component;
import dev.casty.processor.model.type.TypeShape.Plain;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;

/** Generates the version of an actor's state and the code that calls its {@code @Migrate} methods. */
record MigrationWriter(ActorModel actor, Durable durable, CodecTable codecs) {
    private static final ClassName STORED_FIELDS = RuntimeTypes.STATE_TYPE.peerClass("StoredFields");

    void emit(TypeSpec.Builder state) {
        if (durable.version() > 1) {
            state.addMethod(getter("version", TypeName.INT, "$L", durable.version()));
        }
        if (!durable.migrations().isEmpty()) {
            state.addMethod(dispatch());
            durable.migrations().forEach(each -> state.addMethod(step(each, null)));
        }
        if (!durable.reverts().isEmpty()) {
            state.addMethod(getter(
                    "revertsTo",
                    TypeName.INT,
                    "$L",
                    durable.reverts().getFirst().from()));
            var revert = SourceFile.overriding("revert")
                    .addParameter(TypeName.INT, "to")
                    .addParameter(STORED_FIELDS, "fields")
                    .addException(Exception.class)
                    .beginControlFlow("switch (to)");
            for (var each : durable.reverts()) {
                revert.addStatement("case $1L -> revertTo$1L(fields)", each.from());
                state.addMethod(step(each, durable.migration(each.from()).orElseThrow()));
            }
            state.addMethod(revert.addStatement("default -> super.revert(to, fields)")
                    .endControlFlow()
                    .build());
        }
        var checked = durable.reverts().stream()
                .filter(each -> !each.isLossy())
                .map(each -> durable.migration(each.from()).orElseThrow())
                .toList();
        if (!checked.isEmpty()) {
            state.addMethod(reencode(checked));
        }
    }

    // @Override
    // public boolean reencode(int version, StoredFields fields) {
    //     if (version == 1) {
    //         if (fields.has("total")) {
    //             var in = fields.take("total", "D");
    //             double value = in.unpackDouble();
    //             fields.put("total", "D", out -> out.packDouble(value));
    //         }
    //         return true;
    //     }
    //     return false;
    private MethodSpec reencode(List<Migration> migrations) {
        var method = SourceFile.overriding("reencode", TypeName.BOOLEAN)
                .addParameter(TypeName.INT, "version")
                .addParameter(STORED_FIELDS, "fields");
        ValueCode.suppressCasts(
                method,
                migrations.stream()
                        .flatMap(each -> each.inputs(actor.types()).stream())
                        .map(Component::type));
        for (var migration : migrations) {
            method.beginControlFlow("if (version == $L)", migration.from());
            for (var each : migration.inputs(actor.types())) {
                take(each, method);
                method.addStatement(
                        "$T value = $L", each.type(), codecs.values().read(each.type()));
                put(each, CodeBlock.of("value"), method);
                method.endControlFlow();
            }
            method.addStatement("return true").endControlFlow();
        }
        return method.addStatement("return false").build();
    }

    // @Override
    // public boolean migrate(int from, StoredFields fields) throws Exception {
    //     switch (from) {
    //         case 1 -> migrateFrom1(fields);
    //         default -> {
    //             return false;
    //         }
    //     }
    //     return true;
    private MethodSpec dispatch() {
        var method = SourceFile.overriding("migrate", TypeName.BOOLEAN)
                .addParameter(TypeName.INT, "from")
                .addParameter(STORED_FIELDS, "fields")
                .addException(Exception.class)
                .beginControlFlow("switch (from)");
        durable.migrations().forEach(each -> method.addStatement("case $1L -> migrateFrom$1L(fields)", each.from()));
        return method.beginControlFlow("default ->")
                .addStatement("return false")
                .endControlFlow()
                .endControlFlow()
                .addStatement("return true")
                .build();
    }

    // private static void migrateFrom1(StoredFields fields) throws Exception {
    //     if (!fields.has("total")) {
    //         return;
    //     }
    //     ...
    //     var migrated = Cart.toCents(new Cart.V1(total));
    //     fields.put("total", "J", out -> out.packLong(migrated.total()));
    private MethodSpec step(Migration migration, @Nullable Migration undone) {
        var inputs = migration.inputs(actor.types());
        var outputs = migration.outputs(actor.types());
        var method = MethodSpec.methodBuilder((undone == null ? "migrateFrom" : "revertTo") + migration.from())
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .addParameter(STORED_FIELDS, "fields")
                .addException(Exception.class);
        ValueCode.suppressCasts(
                method, Stream.concat(inputs.stream(), outputs.stream()).map(Component::type));
        var names = new NameAllocator();
        List.of("fields", "in", "out", "recorder", "migrated", "restored").forEach(names::newName);
        if (!inputs.stream()
                .allMatch(each -> undone == null && migration.defaulted().contains(each.stableName()))) {
            var absent = inputs.stream().map(each -> CodeBlock.of("!fields.has($S)", each.stableName()));
            returnIf(absent.collect(CodeBlock.joining(" && ")), method);
        }
        if (undone == null && inputs.size() > 1) {
            inputs.stream()
                    .filter(each -> !migration.defaulted().contains(each.stableName()))
                    .filter(each -> !signature(each).startsWith("?"))
                    .forEach(each -> method.beginControlFlow("if (!fields.has($S))", each.stableName())
                            .addStatement("fields.reportMissing($S)", each.stableName())
                            .endControlFlow());
        }
        inputs.forEach(each -> read(each, names.newName(CodecNames.variable(each.name()), each), method));
        var arguments = commaSeparated(inputs, each -> CodeBlock.of("$L", names.get(each)));
        if (migration.isOfSavedState() && !migration.parameterType().isPrimitive()) {
            returnIf(CodeBlock.of("$L == null", arguments), method);
        }
        method.addStatement(
                "$L$T.$L($L)",
                outputs.isEmpty() && undone == null ? "" : "var migrated = ",
                actor.name(),
                migration.method().name(),
                migration.isOfSavedState() ? arguments : construct(migration.parameterType(), arguments));
        if (undone != null) {
            method.addStatement(
                    "var restored = $T.$L(migrated)",
                    actor.name(),
                    undone.method().name());
            inputs.forEach(each -> method.addStatement(
                    "requireRestored($S, $L, restored$L)",
                    each.name(),
                    names.get(each),
                    migration.isOfSavedState() ? "" : "." + accessor(undone, each)));
        }
        for (var each : outputs) {
            var value = migration.isOfSavedState()
                    ? CodeBlock.of("migrated")
                    : CodeBlock.of("migrated.$L", accessor(migration, each));
            put(each, value, method);
        }
        return method.build();
    }

    private void put(Component field, CodeBlock value, MethodSpec.Builder method) {
        method.addStatement(
                "fields.put($S, $S, $Lout -> $L)",
                field.stableName(),
                signature(field),
                SignatureWriter.orders(actor.types(), field.type())
                        .map(each -> CodeBlock.of("$S, ", each))
                        .orElse(CodeBlock.of("")),
                codecs.values().write(field.type(), value));
    }

    private String accessor(Migration migration, Component output) {
        return actor.types().accessor(migration.method().returnType(), output);
    }

    private static void returnIf(CodeBlock condition, MethodSpec.Builder method) {
        method.beginControlFlow("if ($L)", condition).addStatement("return").endControlFlow();
    }

    private static CodeBlock construct(TypeName record, CodeBlock arguments) {
        return CodeBlock.of(
                record instanceof ParameterizedTypeName ? "new $T<>($L)" : "new $T($L)",
                TypeNames.erased(record),
                arguments);
    }

    // List<String> items = null;
    // if (fields.has("items")) {
    //     var in = fields.take("items", "[T", recorder -> recorder.list(null, Codecs.STRING));
    //     items = in.unpackNullable(Encoding.LIST_OF_STRING);
    // }
    private void read(Component field, String variable, MethodSpec.Builder method) {
        var type = field.type();
        method.addStatement("$T $L = $L", type, variable, codecs.values().missing(type));
        take(field, method);
        method.addStatement("$L = $L", variable, codecs.values().read(type)).endControlFlow();
    }

    /** Opens a block in which {@code in} reads the field. */
    private void take(Component field, MethodSpec.Builder method) {
        method.beginControlFlow("if (fields.has($S))", field.stableName())
                .addStatement(
                        "var in = fields.take($S, $S$L)", field.stableName(), signature(field), replay(field.type()));
    }

    private CodeBlock replay(TypeName type) {
        if (!(actor.types().shape(type) instanceof Plain plain)) {
            return CodeBlock.of("");
        }
        return JdkTypes.trackedAs(plain.name())
                .map(kind -> CodeBlock.of(
                        ", recorder -> recorder.$L(null, $L)",
                        kind.simpleName().toLowerCase(Locale.ROOT),
                        commaSeparated(plain.arguments(), codecs::codec)))
                .orElse(CodeBlock.of(""));
    }

    private String signature(Component field) {
        return SignatureWriter.of(actor.types(), field.type(), field.isSensitive());
    }
}
