package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.SourceFile.stringGetter;
import static dev.casty.processor.generate.output.Switches.returnSwitch;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.BehaviorNames;
import dev.casty.processor.generate.output.Erasure;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.generate.output.Switches;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel.Case;
import dev.casty.processor.model.BehaviorModel.Handled;
import dev.casty.processor.model.BehaviorModel.ReplyMatch;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Reply;
import dev.casty.processor.model.declaration.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;

/**
 * Generates the handler table of one behavior: a switch from message number to handler call. A large switch is split
 * into several methods, because the JIT doesn't compile methods larger than 8000 bytes.
 */
record HandlersWriter(ActorModel actor, BehaviorNames names) {
    /** The maximum number of messages per method. A case takes up to 40 bytes. */
    private static final int MAX_CASES = 128;

    // private static final class CheckedOutHandlers extends Handlers<Cart.CheckedOut> {
    TypeSpec write() {
        var type = SourceFile.nestedClass(names.handlers())
                .superclass(ParameterizedTypeName.get(RuntimeTypes.HANDLERS, receiverClass()));
        type.addMethod(name());
        type.addMethod(numberOf());
        Map<CodeBlock, List<Integer>> branches =
                Switches.numbersByResult(cases(), each -> !each.handled().isEmpty(), this::body);
        var handle = signature("handle").addAnnotation(Override.class).addModifiers(Modifier.PUBLIC);
        if (cases().size() <= MAX_CASES) {
            type.addMethod(handle(handle, branches, 0));
        } else {
            addSplitHandle(type, handle, branches);
        }
        return type.addMethod(handlerOf()).build();
    }

    private ClassName receiverClass() {
        return names.model().declaration().name();
    }

    private List<Case> cases() {
        return names.model().cases();
    }

    // @Override
    // public String name() {
    //     return "Cart.CheckedOut";
    // }
    private MethodSpec name() {
        return stringGetter("name", names.model().declaration().label());
    }

    // @Override
    // public int numberOf(Object message) {
    //     return CartDispatch.numberOfMessage(message);
    // }
    private MethodSpec numberOf() {
        return SourceFile.overriding("numberOf", TypeName.INT)
                .addParameter(Object.class, "message")
                .addStatement("return $T.numberOfMessage(message)", actor.dispatchClass())
                .build();
    }

    // public Object handle(Cart actor, int message, Object body, GeneratedContext<?> context) throws Throwable {
    private MethodSpec.Builder signature(String name) {
        return MethodSpec.methodBuilder(name)
                .returns(Object.class)
                .addParameter(receiverClass(), "receiver")
                .addParameter(TypeName.INT, "message")
                .addParameter(Object.class, "body")
                .addParameter(RuntimeTypes.ANY_CONTEXT, "context")
                .addException(RuntimeTypes.THROWABLE);
    }

    // switch (message) {
    //     case 0, 3 -> {
    //         receiver.add((CartMessage.AddItem) body);
    //         return Outcome.ACKNOWLEDGED;
    //     }
    //     default -> {
    //         return Outcome.UNHANDLED;
    //     }
    // }
    private MethodSpec handle(MethodSpec.Builder method, Map<CodeBlock, List<Integer>> branches, int part) {
        var code = CodeBlock.builder();
        branches.forEach((body, all) -> {
            var numbers = all.stream().filter(each -> each / MAX_CASES == part).toList();
            if (!numbers.isEmpty()) {
                code.add("case $L -> {\n$>$L$<}\n", Switches.labels(numbers), body);
            }
        });
        if (code.isEmpty()) {
            return method.addStatement("return $T.UNHANDLED", RuntimeTypes.OUTCOME)
                    .build();
        }
        if (isUnchecked()) {
            method.addAnnotation(SourceFile.suppress(Set.of("unchecked")));
        }
        return method.beginControlFlow("switch (message)")
                .addCode(code.build())
                .beginControlFlow("default ->")
                .addStatement("return $T.UNHANDLED", RuntimeTypes.OUTCOME)
                .endControlFlow()
                .endControlFlow()
                .build();
    }

    // return switch (message / 128) {
    //     case 0 -> handleFrom0(receiver, message, body, context);
    //     case 1 -> handleFrom128(receiver, message, body, context);
    //     default -> Outcome.UNHANDLED;
    // };
    private void addSplitHandle(
            TypeSpec.Builder type, MethodSpec.Builder handle, Map<CodeBlock, List<Integer>> branches) {
        var calls = CodeBlock.builder();
        var methods = new ArrayList<MethodSpec>();
        for (int part = 0; part * MAX_CASES < cases().size(); part++) {
            var name = "handleFrom" + part * MAX_CASES;
            calls.add("case $L -> $L(receiver, message, body, context);\n", part, name);
            methods.add(handle(signature(name).addModifiers(Modifier.PRIVATE), branches, part));
        }
        handle.addCode(returnSwitch("message / " + MAX_CASES, calls, "$T.UNHANDLED", RuntimeTypes.OUTCOME));
        type.addMethod(handle.build()).addMethods(methods);
    }

    // if (((Emitted<?>) body).event() instanceof Cart.Event) {
    //     receiver.export((Emitted<Cart.Event>) body);
    //     return Outcome.ACKNOWLEDGED;
    // }
    // return Outcome.UNHANDLED;
    private CodeBlock body(Case selected) {
        if (selected.choice() instanceof Handled(var handler, var fit)) {
            return body(handler, fit);
        }
        var code = CodeBlock.builder();
        for (var each : selected.handled()) {
            var emitted = (ParameterizedTypeName) each.handler().messageType();
            code.beginControlFlow(
                            "if ((($T) body).event() instanceof $T)",
                            selected.message().type(),
                            emitted.typeArguments().getFirst())
                    .add(body(each.handler(), each.replyMatch()))
                    .endControlFlow();
        }
        return code.addStatement("return $T.UNHANDLED", RuntimeTypes.OUTCOME).build();
    }

    private CodeBlock body(Handler handler, ReplyMatch fit) {
        var call = CodeBlock.of("receiver.$L($L)", handler.method().name(), new CallArguments(actor).of(handler));
        return switch (handler.reply()) {
            case Reply.Acknowledgement _ -> ending(call, fit == ReplyMatch.VOID_FALLBACK ? "SILENT" : "ACKNOWLEDGED");
            case Reply.ViaReplyTo _ -> ending(call, "LATER");
            case Reply.Value _ -> CodeBlock.of("return $L;\n", call);
            case Reply.Stage _ -> CodeBlock.of("return whenDone(context, $L);\n", call);
        };
    }

    private static CodeBlock ending(CodeBlock call, String outcome) {
        return CodeBlock.of("$L;\nreturn $T.$L;\n", call, RuntimeTypes.OUTCOME, outcome);
    }

    /** Returns whether a message is cast to a generic type, which only the ref's signatures guarantee. */
    private boolean isUnchecked() {
        return cases().stream()
                .flatMap(each -> each.handled().stream())
                .flatMap(each -> each.handler().method().parameters(Parameter.Role.MESSAGE).stream())
                .anyMatch(each -> Erasure.isUnchecked(each.type()));
    }

    // @Override
    // public String handlerOf(int message) {
    //     return switch (message) {
    //         case 0, 3 -> "add(CartMessage.AddItem)";
    //         default -> "";
    //     };
    // }
    private MethodSpec handlerOf() {
        var labels = Switches.cases(cases(), each -> !each.handled().isEmpty(), HandlersWriter::label);
        return SourceFile.overriding("handlerOf", ClassName.get(String.class))
                .addParameter(TypeName.INT, "message")
                .addCode(
                        labels.isEmpty() ? CodeBlock.of("return $S;\n", "") : returnSwitch("message", labels, "$S", ""))
                .build();
    }

    private static CodeBlock label(Case selected) {
        var handlers = selected.handled().stream().map(each -> each.handler().label());
        return CodeBlock.of("$S", handlers.collect(Collectors.joining(" or ")));
    }
}
