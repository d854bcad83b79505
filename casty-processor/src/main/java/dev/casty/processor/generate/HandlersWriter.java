package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.SourceFile.stringGetter;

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
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel.Case;
import dev.casty.processor.model.BehaviorModel.Handled;
import dev.casty.processor.model.BehaviorModel.ReplyMatch;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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

    /** The messages that share one case body. */
    private record Branch(CodeBlock body, List<Integer> numbers) {
        String labels() {
            return numbers.stream().map(String::valueOf).collect(Collectors.joining(", "));
        }
    }

    // private static final class CheckedOutHandlers extends Handlers<Cart.CheckedOut> {
    TypeSpec write() {
        var type = SourceFile.nestedClass(names.handlers())
                .superclass(ParameterizedTypeName.get(RuntimeTypes.HANDLERS, receiverClass()));
        type.addMethod(name());
        type.addMethod(numberOf());
        var branches = branches();
        if (cases().size() <= MAX_CASES) {
            type.addMethod(
                    handle(signature("handle").addAnnotation(Override.class).addModifiers(Modifier.PUBLIC), branches));
        } else {
            addSplitHandle(type, branches);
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
    private MethodSpec handle(MethodSpec.Builder method, List<Branch> branches) {
        if (branches.isEmpty()) {
            return method.addStatement("return $T.UNHANDLED", RuntimeTypes.OUTCOME)
                    .build();
        }
        if (isUnchecked()) {
            method.addAnnotation(SourceFile.suppress(Set.of("unchecked")));
        }
        method.beginControlFlow("switch (message)");
        for (var each : branches) {
            method.beginControlFlow("case $L ->", each.labels())
                    .addCode(each.body())
                    .endControlFlow();
        }
        return method.beginControlFlow("default ->")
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
    private void addSplitHandle(TypeSpec.Builder type, List<Branch> branches) {
        var code = CodeBlock.builder()
                .add("return switch (message / $L) {\n", MAX_CASES)
                .indent();
        var methods = new ArrayList<MethodSpec>();
        for (int from = 0; from < cases().size(); from += MAX_CASES) {
            var name = "handleFrom" + from;
            code.add("case $L -> $L(receiver, message, body, context);\n", from / MAX_CASES, name);
            methods.add(handle(signature(name).addModifiers(Modifier.PRIVATE), range(branches, from)));
        }
        code.add("default -> $T.UNHANDLED;\n", RuntimeTypes.OUTCOME).unindent().add("};\n");
        type.addMethod(signature("handle")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .addCode(code.build())
                .build());
        type.addMethods(methods);
    }

    private static List<Branch> range(List<Branch> branches, int from) {
        var within = new ArrayList<Branch>();
        for (var each : branches) {
            var numbers = each.numbers().stream()
                    .filter(number -> number >= from && number < from + MAX_CASES)
                    .toList();
            if (!numbers.isEmpty()) {
                within.add(new Branch(each.body(), numbers));
            }
        }
        return within;
    }

    private List<Branch> branches() {
        var numbers = new LinkedHashMap<CodeBlock, List<Integer>>();
        for (int number = 0; number < cases().size(); number++) {
            var each = cases().get(number);
            if (!each.handled().isEmpty()) {
                numbers.computeIfAbsent(body(each), any -> new ArrayList<>()).add(number);
            }
        }
        return numbers.entrySet().stream()
                .map(each -> new Branch(each.getKey(), each.getValue()))
                .toList();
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
        var call =
                CodeBlock.of("receiver.$L($L)", handler.method().name(), new CallArguments(actor).of(handler.method()));
        return switch (handler.reply()) {
            case Reply.Acknowledgement reply ->
                ending(call, fit == ReplyMatch.VOID_FALLBACK ? "SILENT" : "ACKNOWLEDGED");
            case Reply.ViaReplyTo reply -> ending(call, "LATER");
            case Reply.Value reply -> CodeBlock.of("return $L;\n", call);
            case Reply.Stage reply -> CodeBlock.of("return whenDone(context, $L);\n", call);
        };
    }

    private static CodeBlock ending(CodeBlock call, String outcome) {
        return CodeBlock.of("$L;\nreturn $T.$L;\n", call, RuntimeTypes.OUTCOME, outcome);
    }

    /** Returns whether a message is cast to a generic type, which only the ref's signatures guarantee. */
    private boolean isUnchecked() {
        return cases().stream()
                .flatMap(each -> each.handled().stream())
                .anyMatch(each -> Erasure.isUnchecked(each.handler().messageType()));
    }

    // @Override
    // public String handlerOf(int message) {
    //     return switch (message) {
    //         case 0, 3 -> "add(CartMessage.AddItem)";
    //         default -> "";
    //     };
    // }
    private MethodSpec handlerOf() {
        var method =
                SourceFile.overriding("handlerOf", ClassName.get(String.class)).addParameter(TypeName.INT, "message");
        var labels = labels();
        if (labels.isEmpty()) {
            return method.addStatement("return $S", "").build();
        }
        var code = CodeBlock.builder().add("return switch (message) {\n").indent();
        labels.forEach((label, numbers) -> code.add("case $L -> $S;\n", numbers, label));
        return method.addCode(
                        code.add("default -> $S;\n", "").unindent().add("};\n").build())
                .build();
    }

    /** Maps each handler's label to its comma-separated message numbers. */
    private Map<String, String> labels() {
        var labels = new LinkedHashMap<String, String>();
        for (int number = 0; number < cases().size(); number++) {
            var label = cases().get(number).handled().stream()
                    .map(each -> each.handler().label())
                    .collect(Collectors.joining(" or "));
            if (!label.isEmpty()) {
                labels.merge(label, String.valueOf(number), (before, added) -> before + ", " + added);
            }
        }
        return labels;
    }
}
