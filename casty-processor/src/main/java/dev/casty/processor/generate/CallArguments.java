package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;

import com.palantir.javapoet.CodeBlock;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Parameter;

/** Generates the argument list for a call to a handler or hook. */
record CallArguments(ActorModel actor) {
    // (Add) body, (CartContext) context, replyTo(context)
    CodeBlock of(Method method) {
        return commaSeparated(method.parameters(), this::argument);
    }

    // ((CartOp.Add) body).cents(), (CartContext) context
    CodeBlock of(Handler handler) {
        var operation = handler.operation();
        if (operation == null) {
            return of(handler.method());
        }
        // An override may name its parameters differently.
        var components = operation.arguments().iterator();
        return commaSeparated(
                handler.method().parameters(),
                each -> each.role() == Parameter.Role.ARGUMENT
                        ? CodeBlock.of(
                                "(($T) body).$N()",
                                operation.record(),
                                components.next().name())
                        : argument(each));
    }

    private CodeBlock argument(Parameter parameter) {
        return switch (parameter.role()) {
            case MESSAGE -> CodeBlock.of("($T) body", parameter.type());
            case CONTEXT -> CodeBlock.of("($T) context", actor.contextClass());
            case REPLY_TO -> CodeBlock.of("replyTo(context)");
            case RESULT -> CodeBlock.of("($T) result", parameter.type());
            case CAUSE -> CodeBlock.of("cause");
            case FAILED_MESSAGE -> CodeBlock.of("message");
            case CHILD -> CodeBlock.of("child");
            case FOREIGN_CONTEXT, ARGUMENT, PROVIDED, UNKNOWN ->
                throw new IllegalStateException("no argument is available for " + parameter);
        };
    }
}
