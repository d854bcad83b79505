package dev.casty.processor.generate.codec;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.generate.output.MemberNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.ExceptionModel;
import dev.casty.processor.model.ExceptionModel.Part;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.model.type.TypeShape.Component;
import dev.casty.processor.model.type.TypeShape.Custom;
import dev.casty.processor.model.type.TypeShape.Product;
import dev.casty.processor.model.type.TypeTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.Modifier;

/**
 * Generates the codecs for an actor's exceptions, each of which is serialized as a record of its constructor arguments.
 * Exceptions that can't be serialized are omitted, and remote callers receive their class names.
 */
public final class ExceptionsWriter {
    private final ActorModel actor;
    private final Map<ExceptionModel, ClassName> records = new LinkedHashMap<>();

    /** {@code holder} is the generated class that will contain the records. */
    public ExceptionsWriter(ActorModel actor, ClassName holder) {
        this.actor = actor;
        var names = MemberNames.allocator(actor);
        for (var each : actor.exceptions()) {
            if (!hasCustomCodec(each) && isEncodable(each)) {
                records.put(each, holder.nestedClass(names.newName(CodecNames.of(each.name()) + "Parts")));
            }
        }
    }

    private boolean hasCustomCodec(ExceptionModel exception) {
        return actor.types().shape(exception.name()) instanceof Custom;
    }

    private boolean isEncodable(ExceptionModel exception) {
        return exception.parts().stream()
                .allMatch(each -> actor.serializability().isSerializable(each.type()));
    }

    /** Returns the actor's type table, extended with the records. */
    public TypeTable types() {
        var types = actor.types();
        var shapes = new LinkedHashMap<TypeName, TypeShape>(types.shapes());
        records.forEach((exception, name) -> shapes.put(
                name,
                new Product(exception.parts().stream()
                        .map(each -> new Component(each.name(), each.name(), each.type()))
                        .toList())));
        return new TypeTable(shapes, types.sensitive(), types.kotlin(), types.marks());
    }

    // .exception(OutOfStock.class, "shop.OutOfStock", ExceptionCodec.of(
    //         Encoding.OUT_OF_STOCK_PARTS,
    //         thrown -> new OutOfStockParts(thrown.item(), thrown.left()),
    //         (parts, cause) -> new OutOfStock(parts.item(), parts.left(), cause)))
    // .exception(Declined.class, "bank.Declined", ExceptionCodec.of(Encoding.DECLINED))
    // .refusal(OutOfStock.class)
    CodeBlock all(CodecTable codecs) {
        var code = CodeBlock.builder();
        for (var each : actor.exceptions()) {
            if (hasCustomCodec(each) && actor.serializability().isSerializable(each.name())) {
                add(code, each, CodeBlock.of("$T.of($L)", RuntimeTypes.EXCEPTION_CODEC, codecs.codec(each.name())));
            } else if (records.containsKey(each)) {
                add(code, each, codec(each, records.get(each), codecs));
            }
        }
        actor.refusals().forEach(each -> code.add("\n.refusal($T.class)", each.name()));
        return code.build();
    }

    private static void add(CodeBlock.Builder code, ExceptionModel exception, CodeBlock codec) {
        code.add("\n.exception($T.class, $S, $L)", exception.name(), exception.stableName(), codec);
    }

    private static CodeBlock codec(ExceptionModel exception, ClassName parts, CodecTable codecs) {
        var taken = commaSeparated(exception.parts(), each -> CodeBlock.of("thrown.$L", each.access()));
        var given = commaSeparated(
                exception.arguments(),
                each -> each instanceof Part part ? CodeBlock.of("parts.$L()", part.name()) : CodeBlock.of("cause"));
        return CodeBlock.of(
                "$T.of(\n$>$>$L,\nthrown -> new $T($L),\n(parts, cause) -> new $T($L))$<$<",
                RuntimeTypes.EXCEPTION_CODEC,
                codecs.codec(parts),
                parts,
                taken,
                exception.name(),
                given);
    }

    // private record OutOfStockParts(String item, int left) {}
    List<TypeSpec> records() {
        return records.entrySet().stream()
                .map(each -> record(each.getValue(), each.getKey().parts()))
                .toList();
    }

    private static TypeSpec record(ClassName name, List<Part> parts) {
        var constructor = MethodSpec.constructorBuilder();
        parts.forEach(each -> constructor.addParameter(each.type(), each.name()));
        return TypeSpec.recordBuilder(name.simpleName())
                .addModifiers(Modifier.PRIVATE)
                .recordConstructor(constructor.build())
                .build();
    }
}
