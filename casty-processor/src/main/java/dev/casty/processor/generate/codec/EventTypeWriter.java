package dev.casty.processor.generate.codec;

import static dev.casty.processor.generate.output.SourceFile.getter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.EventModel.Emits;
import dev.casty.processor.model.SupervisionModel.Parsed;

/** Generates the descriptor of an actor's events, in a nested class that is loaded on first use. */
public final class EventTypeWriter {
    private static final ClassName EVENT_TYPE = ClassName.get("dev.casty.spi", "EventType");

    private EventTypeWriter() {}

    // public EventType events() {
    //     return Emissions.TYPE;
    // }
    //
    // private static final class Emissions {
    //     private static final EventType TYPE = EventType.of(
    //             MessageSet.builder().message(Cart.Added.class, void.class).build(),
    //             MessageCodecs.builder()
    //                     .message("demo.Cart$Added", Encoding.CART_ADDED, "(sku:T)", MessageCodecs.ACKNOWLEDGEMENT,
    // ".")
    //                     .build(),
    //             1000,
    //             Popularity.class);
    // }
    public static void emit(ActorModel actor, CodecTable codecs, ClassName holder, TypeSpec.Builder dispatch) {
        if (!(actor.emits() instanceof Emits emits)) {
            return;
        }
        var code = CodeBlock.builder().add("$T.of($>$>\n$T.builder()$>$>", EVENT_TYPE, RuntimeTypes.MESSAGE_SET);
        emits.events().forEach(each -> code.add("\n.message($T.class, void.class)", each.name()));
        code.add("\n.build(),$<$<\n$T.builder()$>$>", RuntimeTypes.MESSAGE_CODECS);
        for (var each : emits.events()) {
            code.add(
                    "\n.message($S, $L, $S, $T.ACKNOWLEDGEMENT, $S)",
                    each.stableName(),
                    codecs.codec(each.name()),
                    SignatureWriter.of(actor.types(), each.name()),
                    RuntimeTypes.MESSAGE_CODECS,
                    SignatureWriter.UNKNOWN);
            code.add(MessageCodecsWriter.aliases(each));
        }
        code.add("\n.build(),$<$<\n$L", emits.keep().value());
        emits.followers().forEach(each -> code.add(",\n$T.class", each.name()));
        code.add(")");
        var log = emits.log();
        if (log != null && log.value() instanceof Parsed retention) {
            code.add("\n.logged($LL)", retention.duration().toMillis());
        }
        dispatch.addMethod(getter("events", EVENT_TYPE, "$T.TYPE", holder));
        dispatch.addType(SourceFile.nestedClass(holder.simpleName())
                .addField(
                        SourceFile.constant(EVENT_TYPE, "TYPE", code.add("$<$<").build()))
                .build());
    }
}
