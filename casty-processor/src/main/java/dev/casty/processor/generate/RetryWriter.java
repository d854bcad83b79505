package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.Switches.returnSwitch;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.BehaviorNames;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.generate.output.Switches;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.RetriedMessage;
import dev.casty.processor.model.RetryModel;
import dev.casty.processor.model.RetryModel.AbortOn;
import dev.casty.processor.model.RetryModel.MaxAttempts;
import dev.casty.processor.model.RetryModel.Multiplier;
import dev.casty.processor.model.RetryModel.Setting;
import dev.casty.processor.model.RetryModel.Time;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the {@code @Retry} settings of an actor's handlers. Adds nothing to an actor without the annotation. */
final class RetryWriter {
    private RetryWriter() {}

    // private static final RetrySettings CHARGE_RETRY = ...;
    //
    // @Override
    // public RetrySettings retry(int message) {
    //     return switch (message) {
    //         case 0, 2 -> CHARGE_RETRY;
    //         default -> RetrySettings.NONE;
    //     };
    // }
    static void emit(ActorModel actor, TypeSpec.Builder dispatch) {
        var groups = groupedByHandler(actor);
        if (groups.isEmpty()) {
            return;
        }
        var names = constantNames(actor);
        var cases = CodeBlock.builder();
        for (var messages : groups) {
            var first = messages.getFirst();
            var constant =
                    names.newName(CodecNames.constant(first.handler().method().name()) + "_RETRY");
            dispatch.addField(SourceFile.constant(RuntimeTypes.RETRY_SETTINGS, constant, settings(first.retry())));
            var numbers = messages.stream().map(RetriedMessage::number).toList();
            cases.add("case $L -> $L;\n", Switches.labels(numbers), constant);
        }
        dispatch.addMethod(SourceFile.overriding("retry", RuntimeTypes.RETRY_SETTINGS)
                .addParameter(int.class, "message")
                .addCode(returnSwitch("message", cases, "$T.NONE", RuntimeTypes.RETRY_SETTINGS))
                .build());
    }

    /** Assigns each message to its first annotated handler; the others agree with it, or an error was reported. */
    private static Collection<List<RetriedMessage>> groupedByHandler(ActorModel actor) {
        var byNumber = new TreeMap<Integer, RetriedMessage>();
        RetriedMessage.of(actor).forEach(each -> byNumber.putIfAbsent(each.number(), each));
        return byNumber.values().stream()
                .collect(Collectors.groupingBy(RetriedMessage::handler, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static NameAllocator constantNames(ActorModel actor) {
        var names = new NameAllocator();
        BehaviorNames.of(actor).forEach(each -> names.newName(each.constant()));
        new InjectionNames(actor).all().keySet().forEach(names::newName);
        return names;
    }

    // RetrySettings.builder()
    //         .maxAttempts(5)
    //         .initialBackoff(Duration.ofSeconds(1))
    //         .abortOn(CardDeclined.class)
    //         .build()
    private static CodeBlock settings(RetryModel retry) {
        var code = CodeBlock.builder().add("$T.builder()$>$>", RuntimeTypes.RETRY_SETTINGS);
        retry.settings().forEach(each -> code.add("\n.$L", call(each.value())));
        return code.add("\n.build()$<$<").build();
    }

    private static CodeBlock call(Setting setting) {
        return switch (setting) {
            case MaxAttempts(var count) ->
                count == Integer.MAX_VALUE
                        ? CodeBlock.of("maxAttempts($T.MAX_VALUE)", Integer.class)
                        : CodeBlock.of("maxAttempts($L)", count);
            case Time(var element, var span) -> CodeBlock.of("$L($L)", element, SupervisionWriter.duration(span));
            case Multiplier(var factor) -> CodeBlock.of("multiplier($L)", factor);
            case AbortOn abort -> CodeBlock.of("abortOn($T.class)", abort.type());
        };
    }
}
