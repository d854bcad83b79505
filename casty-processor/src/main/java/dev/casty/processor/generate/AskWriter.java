package dev.casty.processor.generate;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.declaration.Declaration;
import java.util.List;

/**
 * Generates the typed {@code ask} and {@code askAsync} methods for one message, which forward it to another method.
 *
 * @param owner the actor or union whose ref gets the methods
 * @param arguments the arguments of the forwarding call, apart from the timeout
 */
record AskWriter(Declaration owner, Message message, String arguments) {
    // public double ask(CartMessage.GetTotal message, Duration timeout) {
    //     return this.<Double>askFor(message, timeout);
    // }
    /** Returns the overloads without and with a timeout. */
    List<MethodSpec> ask(CodeBlock callee) {
        return List.of(askWithoutTimeout(callee), method("ask", message.reply(), callee, true));
    }

    MethodSpec askWithoutTimeout(CodeBlock callee) {
        return method("ask", message.reply(), callee, false);
    }

    // public CompletableFuture<Double> askAsync(CartMessage.GetTotal message, Duration timeout) {
    //     return askLater(message, timeout);
    // }
    List<MethodSpec> askAsync(CodeBlock callee) {
        var future = ParameterizedTypeName.get(
                RuntimeTypes.COMPLETABLE_FUTURE, message.reply().box());
        return List.of(method("askAsync", future, callee, false), method("askAsync", future, callee, true));
    }

    /** Names a generic method of the ref, with an explicit type argument if the reply is a primitive. */
    CodeBlock generic(CodeBlock ref, String method) {
        var reply = message.reply();
        return reply.isPrimitive() ? CodeBlock.of("$L.<$T>$L", ref, reply.box(), method) : CodeBlock.of("$L", method);
    }

    private MethodSpec method(String name, TypeName result, CodeBlock callee, boolean hasTimeout) {
        var visibility = message.visibility().narrower(message.replyVisibility());
        var method = MethodSpec.methodBuilder(name)
                .addModifiers(MethodModifiers.method(owner, visibility))
                .returns(result)
                .addParameter(message.type(), "message");
        if (hasTimeout) {
            method.addParameter(RuntimeTypes.DURATION, "timeout");
        }
        var call = CodeBlock.of(hasTimeout ? "$L($L, timeout)" : "$L($L)", callee, arguments);
        return method.addStatement(result.equals(TypeName.VOID) ? "$L" : "return $L", call)
                .build();
    }
}
