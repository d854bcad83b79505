package dev.casty.processor.read;

import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.HandlerSources;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.Tokens;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * Computes a checksum of a {@code @View} method, and of the methods and constants that it uses in the actor and its nested
 * classes. Comments, string literals, layout, the order of the members and renamed fields that keep their
 * stable names don't affect it.
 */
final class ViewChecksum {
    private ViewChecksum() {}

    /** Returns an empty string if the source is unavailable. */
    static String of(Compilation compilation, TypeElement actor) {
        var classes = TypeHierarchy.of(actor).classes().stream()
                .filter(each -> !KotlinClass.isKotlin(each))
                .toList();
        var stableNames = new HashMap<String, String>();
        classes.stream().flatMap(Declarations::withNested).forEach(each -> addRenamedFields(each, stableNames));
        var code = reached(
                        new ClassSource(compilation.names().sourceFiles(), classes, List.of()),
                        HandlerSources.of(compilation, actor))
                .stream()
                .map(each -> each.list().stream()
                        .map(token -> stableNames.getOrDefault(token, token))
                        .collect(Collectors.joining(" ")))
                .sorted()
                .toList();
        return code.isEmpty() ? "" : HexFormat.of().toHexDigits(code.hashCode());
    }

    private static void addRenamedFields(TypeElement type, Map<String, String> stableNames) {
        for (var field : ElementFilter.fieldsIn(type.getEnclosedElements())) {
            if (!field.getSimpleName().contentEquals(StableNames.of(field))) {
                stableNames.put(field.getSimpleName().toString(), StableNames.of(field));
            }
        }
    }

    private static Set<Tokens> reached(ClassSource source, HandlerSources handlers) {
        var methods = source.methods(List.of());
        // Calls are matched by name, so the handlers, which often overload a helper, are treated separately.
        var helpers = source.methodsWithNested()
                .filter(each -> !each.hasAnnotation("On"))
                .toList();
        var constants = source.statics().stream()
                .map(each -> each.tokens().simplified())
                .filter(each -> each.find("=") < each.size())
                .map(each -> each.from(each.find("=") - 1))
                .toList();
        var reached = new HashSet<Tokens>();
        var waiting = new ArrayDeque<Tokens>();
        methods.stream().filter(each -> each.hasAnnotation("View")).forEach(each -> waiting.add(each.body()));
        while (!waiting.isEmpty()) {
            var code = waiting.remove();
            if (reached.add(code)) {
                helpers.stream().filter(each -> calls(code, each.name())).forEach(each -> waiting.add(each.body()));
                methods.stream()
                        .filter(each -> handlers.isCalledIn(each, code))
                        .forEach(each -> waiting.add(each.body()));
                constants.stream()
                        .filter(each -> code.list().contains(each.at(0)))
                        .forEach(waiting::add);
            }
        }
        return reached;
    }

    private static boolean calls(Tokens code, String method) {
        return code.indexesOf(method).anyMatch(each -> code.is(each + 1, "(") || code.is(each - 1, "::"));
    }
}
