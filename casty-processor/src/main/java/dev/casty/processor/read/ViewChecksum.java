package dev.casty.processor.read;

import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.lang.model.element.TypeElement;

/**
 * Computes a checksum of a {@code @View} method, and of the methods and constants that it uses in the actor and its nested
 * classes. Comments, string literals, layout and the order of the members don't affect it.
 */
final class ViewChecksum {
    private ViewChecksum() {}

    /** Returns an empty string if the source is unavailable. */
    static String of(Compilation compilation, TypeElement actor) {
        var classes = StreamSupport.stream(TypeHierarchy.of(actor).classes().spliterator(), false)
                .filter(each -> !KotlinClass.isKotlin(each))
                .toList();
        var code = reached(new ClassSource(compilation.names().sourceFiles(), classes, List.of())).stream()
                .map(each -> String.join(" ", each.list()))
                .sorted()
                .toList();
        return code.isEmpty() ? "" : HexFormat.of().toHexDigits(code.hashCode());
    }

    private static List<Tokens> reached(ClassSource source) {
        var methods = source.methods(List.of());
        var reached = new ArrayList<Tokens>();
        methods.stream().filter(each -> each.hasAnnotation("View")).forEach(each -> reached.add(each.body()));
        // Calls are matched by name, so this leaves out the handlers, which often overload a helper.
        var helpers = new ArrayList<>(
                Stream.concat(methods.stream(), source.nestedTypes().stream().flatMap(each -> each.members().stream()))
                        .filter(each -> each.kind() == SourceMember.Kind.METHOD)
                        .filter(each -> !each.hasAnnotation("On") && !each.hasAnnotation("View"))
                        .distinct()
                        .toList());
        var constants = new ArrayList<>(source.statics().stream()
                .map(each -> each.tokens().simplified())
                .map(each -> each.from(each.find("=") - 1))
                .filter(each -> each.is(1, "="))
                .toList());
        for (int i = 0; i < reached.size(); i++) {
            var user = reached.get(i);
            helpers.removeIf(each -> calls(user, each.name()) && reached.add(each.body()));
            constants.removeIf(each -> user.list().contains(each.at(0)) && reached.add(each));
        }
        return reached;
    }

    private static boolean calls(Tokens code, String method) {
        return code.indexesOf(method).anyMatch(each -> code.is(each + 1, "(") || code.is(each - 1, "::"));
    }
}
