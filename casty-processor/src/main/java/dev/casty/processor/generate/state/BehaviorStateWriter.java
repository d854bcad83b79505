package dev.casty.processor.generate.state;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;
import static dev.casty.processor.generate.output.SourceFile.stringGetter;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.codec.CodecTable;
import dev.casty.processor.generate.codec.SignatureWriter;
import dev.casty.processor.generate.codec.ValueCode;
import dev.casty.processor.generate.output.BehaviorNames;
import dev.casty.processor.generate.output.CodeLists;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.BehaviorState;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.type.JdkTypes;
import java.util.Comparator;
import java.util.List;

/**
 * Generates the code that persists and restores the behaviors of a durable actor. A behavior is stored as a
 * single-entry map from its name to a map of its constructor arguments.
 */
record BehaviorStateWriter(ActorModel actor, List<BehaviorState> persisted, CodecTable codecs) {

    void emit(TypeSpec.Builder state) {
        if (!persisted.isEmpty()) {
            state.addMethod(write()).addMethod(read()).addMethod(signature());
        }
        var mutable = persisted.stream()
                .filter(each -> each.restoredFields().stream().anyMatch(BehaviorStateWriter::canCopy))
                .toList();
        if (!mutable.isEmpty()) {
            state.addMethod(copy(mutable));
        }
    }

    // @Override
    // public String behaviorSignature() {
    //     return "<CheckedOut:(at:i)>|";
    // }
    private MethodSpec signature() {
        return stringGetter("behaviorSignature", SignatureWriter.ofBehaviors(codecs.types(), persisted));
    }

    // @Override
    // public void writeBehavior(Behavior behavior, Packer out) {
    //     if (behavior instanceof Cart.CheckedOut) {
    //         out.packMapHeader(1);
    //         out.packString("CheckedOut");
    //         out.packMapHeader(0);
    //     } else ...
    private MethodSpec write() {
        var method = SourceFile.overriding("writeBehavior")
                .addParameter(RuntimeTypes.BEHAVIOR, "behavior")
                .addParameter(RuntimeTypes.PACKER, "out");
        ValueCode.suppressCasts(
                method,
                persisted.stream()
                        .flatMap(each -> each.restoredFields().stream())
                        .map(Field::type));
        var subclassesFirst = persisted.stream()
                .sorted(Comparator.comparingInt(BehaviorState::supertypes).reversed())
                .toList();
        for (int number = 0; number < subclassesFirst.size(); number++) {
            var each = subclassesFirst.get(number);
            var fields = each.restoredFields();
            var type = each.declaration().name();
            var condition = CodeBlock.of("if (behavior instanceof $T$L)", type, fields.isEmpty() ? "" : " each");
            CodeLists.beginBranch(method, number, condition);
            method.addStatement("out.packMapHeader(1)")
                    .addStatement("out.packString($S)", each.stableName())
                    .addStatement("out.packMapHeader($L)", fields.size());
            for (var field : fields) {
                method.addStatement("out.packString($S)", field.stableName())
                        .addStatement(
                                codecs.values().write(field.type(), CodeBlock.of("each.$L", accessor(each, field))));
            }
        }
        return method.nextControlFlow("else")
                .addStatement("super.writeBehavior(behavior, out)")
                .endControlFlow()
                .build();
    }

    private static boolean canCopy(Field field) {
        return !field.isFinal() || JdkTypes.isCollection(field.type());
    }

    // @Override
    // public void copyBehavior(Behavior from, Behavior to) {
    //     if (from instanceof Cart.Paying source && to instanceof Cart.Paying target) {
    //         target.paid = source.paid;
    //         copyContents(source.items, target.items);
    //     }
    private static MethodSpec copy(List<BehaviorState> behaviors) {
        var method = SourceFile.overriding("copyBehavior")
                .addParameter(RuntimeTypes.BEHAVIOR, "from")
                .addParameter(RuntimeTypes.BEHAVIOR, "to");
        for (var each : behaviors) {
            var type = each.declaration().name();
            method.beginControlFlow("if (from instanceof $1T source && to instanceof $1T target)", type);
            each.restoredFields().stream().filter(BehaviorStateWriter::canCopy).forEach(field -> {
                var format = field.isFinal() ? "copyContents(source.$1L, target.$1L)" : "target.$1L = source.$1L";
                method.addStatement(format, accessor(each, field));
            });
            method.endControlFlow();
        }
        return method.build();
    }

    /** The private fields of a record are read through its accessors. */
    private static String accessor(BehaviorState behavior, Field field) {
        return field.name() + (behavior.declaration().kind() == Declaration.Kind.RECORD ? "()" : "");
    }

    // @Override
    // public Restored<?> readBehavior(Cart actor, Unpacker in) {
    //     in.unpackSingleEntry("a behaviour of Cart");
    //     return switch (in.unpackKey()) {
    //         case "CheckedOut" -> readCheckedOut(actor, in);
    //         default -> throw in.unknownType("a behaviour of Cart", name, "CheckedOut");
    //     };
    private MethodSpec read() {
        var label = "a behaviour of " + actor.label();
        var known = String.join(
                ", ", persisted.stream().map(BehaviorState::stableName).toList());
        var method = SourceFile.overriding(
                        "readBehavior", ParameterizedTypeName.get(RuntimeTypes.RESTORED, RuntimeTypes.any()))
                .addParameter(actor.name(), "actor")
                .addParameter(RuntimeTypes.UNPACKER, "in")
                .addStatement("in.unpackSingleEntry($S)", label)
                .addStatement("var name = in.unpackKey()")
                .beginControlFlow("switch (name)");
        var tables = BehaviorNames.of(actor); // in the same order as the persisted behaviors
        for (var each : persisted) {
            method.beginControlFlow("case $S ->", each.stableName());
            addRead(each, tables.get(persisted.indexOf(each)).constant(), method);
            method.endControlFlow();
        }
        return method.addStatement("default -> throw in.unknownType($S, name, $S)", label, known)
                .endControlFlow()
                .build();
    }

    private void addRead(BehaviorState behavior, String handlers, MethodSpec.Builder method) {
        var names = new NameAllocator();
        List.of("actor", "in", "name", "left").forEach(names::newName);
        names.newName(handlers); // a variable of that name would shadow the constant
        var fields = behavior.restoredFields();
        for (var each : fields) {
            method.addStatement(
                    "$T $L = $L",
                    each.type(),
                    names.newName(CodecNames.variable(each.name()), each.name()),
                    codecs.values().missing(each.type()));
        }
        method.beginControlFlow("for (int left = in.unpackMapHeader(); left > 0; left--)");
        if (fields.isEmpty()) {
            method.addStatement("in.unpackKey()").addStatement("in.skip()");
        } else {
            method.beginControlFlow("switch (in.unpackKey())");
            for (var each : fields) {
                method.addStatement(
                        "case $S -> $L = $L",
                        each.stableName(),
                        names.get(each.name()),
                        codecs.values().read(each.type()));
            }
            method.addStatement("default -> in.skip()").endControlFlow();
        }
        method.endControlFlow()
                .addStatement("return new $T<>($L, $L)", RuntimeTypes.RESTORED, instance(behavior, names), handlers);
    }

    // new Cart.Paying(amount)
    // actor.new CheckedOut()
    private static CodeBlock instance(BehaviorState behavior, NameAllocator names) {
        var arguments = commaSeparated(behavior.restoredFields(), each -> CodeBlock.of("$L", names.get(each.name())));
        var declaration = behavior.declaration();
        return declaration.inner()
                ? CodeBlock.of("actor.new $L($L)", declaration.name().simpleName(), arguments)
                : CodeBlock.of("new $T($L)", declaration.name(), arguments);
    }
}
