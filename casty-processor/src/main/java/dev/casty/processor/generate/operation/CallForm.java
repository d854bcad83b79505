package dev.casty.processor.generate.operation;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.operation.Argument;
import dev.casty.processor.model.operation.Operation;
import java.util.List;
import java.util.stream.Stream;

/**
 * One way to call operations, such as a blocking ask within a transaction.
 *
 * @param callee the method of {@code receiver} that gets the record
 * @param arguments the format of that method's arguments, in which {@code $L} is the record
 */
public record CallForm(Waiting waiting, CodeBlock receiver, String callee, String arguments) {
    /** How a caller gets the reply. */
    public enum Waiting {
        BLOCKING,
        ASYNC,
        ONE_WAY
    }

    /** Returns a blocking form that calls a method of the ref's superclass, which no operation can hide. */
    public static CallForm blocking(ActorModel actor, String callee, String arguments) {
        return new CallForm(Waiting.BLOCKING, superclassOf(actor), callee, arguments);
    }

    static CodeBlock superclassOf(ActorModel actor) {
        return CodeBlock.of("$T.super", actor.refClass());
    }

    /** Returns a method for each of the messages that is an operation. */
    public List<MethodSpec> methods(ActorModel actor, Stream<Message> messages) {
        return messages.flatMap(message -> Stream.ofNullable(message.operation())
                        .filter(each -> canDeclare(actor, each))
                        .map(each -> method(actor, message, each)))
                .toList();
    }

    /** Only an actor with errors has operations for which this is false. */
    private static boolean canDeclare(ActorModel actor, Operation operation) {
        return !actor.operations().clashes(operation)
                && operation.argumentVisibility() != Visibility.PRIVATE
                && operation.arguments().stream().allMatch(Argument::isResolved);
    }

    // public long deposit(Amount amount) {
    //     return WalletRef.super.<Long>askFor(new WalletOp.Deposit(amount));
    // }
    private MethodSpec method(ActorModel actor, Message message, Operation operation) {
        var visibility = waiting == Waiting.ONE_WAY
                ? message.visibility()
                : message.visibility().narrower(message.replyVisibility());
        var result = resultOf(message.reply());
        var method = MethodSpec.methodBuilder(operation.name())
                .addJavadoc(summary(), operation.holder(), operation.name())
                .addModifiers(MethodModifiers.method(actor.declaration(), visibility))
                .returns(result);
        operation
                .deprecation()
                .ifPresent(each -> method.addAnnotation(each)
                        .addJavadoc("\n@deprecated because {@link $T#$L} is\n", operation.holder(), operation.name()));
        operation.arguments().forEach(each -> method.addParameter(each.type(), each.name()));
        var values = operation.components().stream()
                .map(each -> CodeBlock.of("$N", each.name()))
                .collect(CodeBlock.joining(", "));
        var call = CodeBlock.of(
                "$L.$L$N($L)",
                receiver,
                result.isPrimitive() ? CodeBlock.of("<$T>", result.box()) : "",
                callee,
                CodeBlock.of(arguments, CodeBlock.of("new $T($L)", operation.record(), values)));
        return method.addStatement(result.equals(TypeName.VOID) ? "$L" : "return $L", call)
                .build();
    }

    private TypeName resultOf(TypeName reply) {
        return switch (waiting) {
            case BLOCKING -> reply;
            case ASYNC -> ParameterizedTypeName.get(RuntimeTypes.COMPLETABLE_FUTURE, reply.box());
            case ONE_WAY -> TypeName.VOID;
        };
    }

    private String summary() {
        return switch (waiting) {
            case BLOCKING -> "Calls {@link $T#$L}, and waits for its reply.\n";
            case ASYNC -> "Calls {@link $T#$L}, and returns a future for its reply.\n";
            case ONE_WAY -> "Sends a call of {@link $T#$L} without waiting for it.\n";
        };
    }
}
