package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.SourceFile.listGetter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.LimitModel;
import java.util.LinkedHashMap;
import java.util.Objects;

/** Writes the {@code @Limit} settings of an actor's handlers. Adds nothing to an actor without the annotation. */
final class LimitWriter {
    private static final ClassName SETTINGS = ClassName.get("dev.casty.spi", "LimitSettings");

    private LimitWriter() {}

    // public LimitSettings limit(Object message) {
    //     if (message instanceof Mailer.Mail) {
    //         return new LimitSettings("mail", 4, 10, 10000L);
    //     }
    //     return null;
    // }
    //
    // public List<LimitSettings> limits() {
    //     return List.of(new LimitSettings("mail", 4, 10, 10000L));
    // }
    static void emit(ActorModel actor, TypeSpec.Builder dispatch) {
        var limits = new LinkedHashMap<ClassName, LimitModel>();
        actor.allCases()
                .forEach(each -> each.handled().stream()
                        .map(handled -> handled.handler().limit())
                        .filter(Objects::nonNull)
                        .forEach(limit -> limits.putIfAbsent(each.message().name(), limit)));
        if (limits.isEmpty()) {
            return;
        }
        var method = SourceFile.overriding("limit", SETTINGS).addParameter(Object.class, "message");
        limits.forEach((message, limit) -> method.beginControlFlow("if (message instanceof $T)", message)
                .addStatement("return $L", settings(limit))
                .endControlFlow());
        dispatch.addMethod(method.addStatement("return null").build());
        var all = limits.values().stream().map(LimitWriter::settings).distinct().collect(CodeBlock.joining(",$W"));
        dispatch.addMethod(listGetter("limits", SETTINGS, all));
    }

    private static CodeBlock settings(LimitModel limit) {
        return CodeBlock.of(
                "new $T($S, $L, $L, $LL)",
                SETTINGS,
                limit.name(),
                limit.concurrent(),
                limit.starts(),
                limit.periodMillis());
    }
}
