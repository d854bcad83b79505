package dev.casty.processor.generate.codec;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.CodeLists;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.FollowedType;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.StoredType;
import dev.casty.processor.model.type.TypeShape;
import java.util.List;

/**
 * Generates the class {@code Wire}, which holds the codecs for an actor's messages, replies and exceptions and is
 * loaded on first use. An unserializable type fails only when it is serialized, because local messages need no codec.
 */
public record MessageCodecsWriter(ActorModel actor, CodecTable codecs) {
    private static final ClassName EMITTED_CODEC = ClassName.get("dev.casty.spi", "EmittedCodec");
    private static final ClassName POSITION = ClassName.get("dev.casty.stream", "EventPosition");

    // private static final class Wire {
    //     private static final MessageCodecs CODECS = MessageCodecs.builder()
    //             .message("demo.CartMessage$AddItem", Encoding.CART_MESSAGE_ADD_ITEM, "(sku:T)",
    // MessageCodecs.ACKNOWLEDGEMENT, ".")
    //             .message("demo.CartMessage$GetTotal", Encoding.CART_MESSAGE_GET_TOTAL, "()", Codecs.DOUBLE, "D")
    //             .exception(OutOfStock.class, "demo.OutOfStock", ExceptionCodec.of(...))
    //             .build();
    //
    //     private record OutOfStockParts(String item) {}
    // }
    public void emit(ExceptionsWriter exceptions, ClassName holder, TypeSpec.Builder dispatch) {
        var all = all(exceptions.all(codecs));
        dispatch.addType(SourceFile.nestedClass(holder.simpleName())
                .addField(SourceFile.constant(RuntimeTypes.MESSAGE_CODECS, "CODECS", all))
                .addTypes(exceptions.records())
                .build());
    }

    private CodeBlock all(CodeBlock exceptions) {
        var code = CodeBlock.builder().add("$T.builder()$>$>", RuntimeTypes.MESSAGE_CODECS);
        for (var each : actor.protocol().messages()) {
            var followed = followed(each);
            code.add(
                    "\n.message($S, $L, $S, $L, $S)",
                    each.stableName(),
                    followed.isEmpty() ? codec(each.label(), each.types().getFirst()) : emittedCodec(followed),
                    followed.size() > 1
                            ? SignatureWriter.ofEmitted(actor.types(), followed)
                            : signature(
                                    followed.isEmpty()
                                            ? each.type()
                                            : followed.getFirst().message()),
                    reply(each),
                    replySignature(each));
            code.add(aliases(each));
        }
        return code.add(exceptions).add("\n.build()$<$<").build();
    }

    /** Returns the serializable event types of an {@code Emitted} message, unless it has a custom codec. */
    private List<FollowedType> followed(Message message) {
        return message.followed().stream()
                .filter(each -> actor.types().shape(each.message()) instanceof TypeShape.Product
                        && actor.serializability().isSerializable(each.message()))
                .toList();
    }

    // new EmittedCodec(Encoding.EVENT_POSITION).and(Cart.Event.class, Encoding.CART_EVENT, "demo.Cart$Event")
    private CodeBlock emittedCodec(List<FollowedType> followed) {
        var code = CodeBlock.builder().add("new $T($L)", EMITTED_CODEC, codecs.codec(POSITION));
        for (var each : followed) {
            var aliases = CodeLists.moreStrings(each.aliases(), alias -> alias);
            code.add(".and($T.class, $L, $S$L)", each.name(), codecs.codec(each.name()), each.stableName(), aliases);
        }
        return code.build();
    }

    // .alias("demo.Basket$AddItem")
    static CodeBlock aliases(StoredType type) {
        return type.aliases().stream()
                .map(each -> CodeBlock.of("\n.alias($S)", each))
                .collect(CodeBlock.joining(""));
    }

    private CodeBlock reply(Message message) {
        return message.reply().equals(TypeName.VOID)
                ? CodeBlock.of("$T.ACKNOWLEDGEMENT", RuntimeTypes.MESSAGE_CODECS)
                : codec("the reply to " + message.label(), message.reply());
    }

    private String replySignature(Message message) {
        return message.reply().equals(TypeName.VOID) ? SignatureWriter.UNKNOWN : signature(message.reply());
    }

    private String signature(TypeName type) {
        return actor.serializability().isSerializable(type)
                ? SignatureWriter.of(actor.types(), type)
                : SignatureWriter.UNKNOWN;
    }

    // MessageCodecs.unencodable("Add", "Add.sink -> OutputStream", "OutputStream has no encoding")
    private CodeBlock codec(String what, TypeName type) {
        return actor.serializability().problems(what, type).stream()
                .findFirst()
                .map(each -> CodeBlock.of(
                        "$T.unencodable($S, $S, $S)", RuntimeTypes.MESSAGE_CODECS, what, each.path(), each.reason()))
                .orElseGet(() -> codecs.codec(type));
    }
}
