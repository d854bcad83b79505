package dev.casty.processor.read.flow;

import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.SourceMember;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The effect of an actor's code on its fields.
 *
 * @param construction the effect of the initializers and of all constructors
 * @param handlers the effect of each handler and hook, and of any other method that the actor doesn't call itself
 */
public record ObjectFlow(Fields construction, List<Fields> handlers) {
    private static final List<String> ENTRY_POINTS =
            List.of("On", "OnResult", "OnChildFailure", "OnStart", "PostRestart");

    public static ObjectFlow of(ClassSource source, Collection<String> fieldNames) {
        var methods = source.methods(fieldNames);
        var construction = new Fields(fieldNames, "", false);
        new Interpreter(source, methods, construction).construct();
        var handlers = methods.stream()
                .filter(each -> isEntryPoint(each, methods, source))
                .map(each -> {
                    var fields = new Fields(fieldNames, each.name(), true);
                    new Interpreter(source, methods, fields).run(each);
                    return fields;
                })
                .toList();
        return new ObjectFlow(construction, handlers);
    }

    private static boolean isEntryPoint(SourceMember method, List<SourceMember> methods, ClassSource source) {
        return ENTRY_POINTS.stream().anyMatch(method::hasAnnotation)
                || Stream.of(methods, source.constructors(), source.initializers())
                        .flatMap(List::stream)
                        .filter(each -> !each.name().equals(method.name()))
                        .noneMatch(each -> each.calls(method.name()));
    }
}
