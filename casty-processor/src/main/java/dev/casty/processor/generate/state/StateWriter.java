package dev.casty.processor.generate.state;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;
import static dev.casty.processor.generate.output.SourceFile.getter;
import static dev.casty.processor.generate.output.SourceFile.stringGetter;
import static dev.casty.processor.generate.output.Switches.returnSwitch;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.codec.CodecTable;
import dev.casty.processor.generate.codec.SignatureWriter;
import dev.casty.processor.generate.codec.ValueCode;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.declaration.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Generates the class {@code State}, through which the runtime persists and restores a durable actor. */
public record StateWriter(ActorModel actor, Durable durable, CodecTable codecs) {

    // private static final class State extends StateType<Cart> {
    //     State() {
    //         super("items", "checkouts");
    //     }
    //
    //     @Override
    //     public String name() {
    //         return "demo.Cart";
    //     }
    /** Adds the class {@code State} to the dispatch class, and the codecs that it needs to the table. */
    public void emit(ClassName name, TypeSpec.Builder dispatch) {
        var state = SourceFile.nestedClass(name.simpleName())
                .superclass(ParameterizedTypeName.get(RuntimeTypes.STATE_TYPE, actor.name()))
                .addMethod(MethodSpec.constructorBuilder()
                        .addStatement("super($L)", fieldNames())
                        .build())
                .addMethod(stringGetter("name", durable.stableName()));
        if (durable.isCustom() || !durable.persisted().isEmpty()) {
            state.addMethod(signatures());
        }
        var dropped = actor.types().marks().droppedFrom(actor.name());
        if (!dropped.isEmpty()) {
            state.addMethod(setGetter("dropped", dropped.stream()));
        }
        if (durable.isCustom()) {
            addCustom(durable.saves().get(0), durable.loads().get(0), state);
        } else {
            new FieldStateWriter(actor, durable.inRecoveryOrder(), codecs).emit(state);
        }
        new BehaviorStateWriter(actor, durable.behaviors(), codecs).emit(state);
        new MigrationWriter(actor, durable, codecs).emit(state);
        if (durable.isQueryable() || durable.persisted().stream().anyMatch(Field::isQueryable)) {
            state.addMethod(queryable());
        }
        if (!actor.views().isEmpty()) {
            var view = ParameterizedTypeName.get(
                    RuntimeTypes.STATE_TYPE.peerClass("ViewType"), actor.name(), RuntimeTypes.any());
            state.addMethod(getter("view", view, "TYPE.view"));
        }
        dispatch.addType(state.build());
    }

    private CodeBlock fieldNames() {
        return durable.isCustom()
                ? CodeBlock.of("CUSTOM")
                : commaSeparated(durable.inRecoveryOrder(), each -> CodeBlock.of("$S", each.stableName()));
    }

    // @Override
    // public String signature(int field) {
    //     return switch (field) {
    //         case 0 -> "{T(quantity:Inote:T)|*0.note:";
    //         case 1 -> "i|";
    //         default -> super.signature(field);
    //     };
    private MethodSpec signatures() {
        var signatures = durable.isCustom()
                ? List.of(SignatureWriter.of(
                        codecs.types(), durable.saves().get(0).returnType()))
                : durable.inRecoveryOrder().stream()
                        .map(each -> SignatureWriter.of(codecs.types(), each.type(), each.isSensitive()))
                        .toList();
        var cases = CodeBlock.builder();
        for (int field = 0; field < signatures.size(); field++) {
            cases.addStatement("case $L -> $S", field, signatures.get(field));
        }
        return SourceFile.overriding("signature", ClassName.get(String.class))
                .addParameter(TypeName.INT, "field")
                .addCode(returnSwitch("field", cases, "super.signature(field)"))
                .build();
    }

    // @Override
    // public Detection detection(int field) {
    //     return Detection.ENCODING;
    // }
    //
    // @Override
    // public void write(Cart actor, int field, Packer out) {
    //     out.packNullable(saved(actor::save), Encoding.SAVED);
    // }
    //
    // @Override
    // public void read(Cart actor, int field, Unpacker in) {
    //     load(in.unpackNullable(Encoding.SAVED), actor::load);
    // }
    private void addCustom(Method save, Method load, TypeSpec.Builder state) {
        var type = save.returnType().box();
        state.addMethod(FieldStateWriter.detection(Map.of()));
        var write = FieldStateWriter.perField(actor, "write", TypeName.VOID)
                .addParameter(RuntimeTypes.PACKER, "out")
                .addStatement(codecs.values().write(type, CodeBlock.of("saved(actor::$L)", save.name())));
        ValueCode.suppressCasts(write, Stream.of(type));
        state.addMethod(write.build());
        state.addMethod(FieldStateWriter.perField(actor, "read", TypeName.VOID)
                .addParameter(RuntimeTypes.UNPACKER, "in")
                .addStatement("load($L, actor::$L)", codecs.values().read(type), load.name())
                .build());
    }

    // @Override
    // public QueryableFields queryable() {
    //     return QueryableFields.of(Set.of("paid"), Set.of("cardNumber"));
    // }
    private MethodSpec queryable() {
        var hidden = setOf(actor.types().sensitive().stream());
        var names = durable.persisted().stream().filter(Field::isQueryable).map(Field::stableName);
        var type = RuntimeTypes.QUERYABLE_FIELDS;
        return durable.isQueryable()
                ? getter("queryable", type, "$T.all($L)", type, hidden)
                : getter("queryable", type, "$T.of($L, $L)", type, setOf(names), hidden);
    }

    // @Override public Set<String> dropped() { return Set.of("coupon"); }
    public static MethodSpec setGetter(String name, Stream<String> names) {
        return getter(name, ParameterizedTypeName.get(Set.class, String.class), "$L", setOf(names));
    }

    /** {@code Set.of("a", "b")}. */
    private static CodeBlock setOf(Stream<String> names) {
        return CodeBlock.of(
                "$T.of($L)",
                Set.class,
                names.map(each -> CodeBlock.of("$S", each)).collect(CodeBlock.joining(", ")));
    }
}
