package dev.casty.processor.validate;

import dev.casty.processor.model.ProvidesDirective;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that a named module provides the generated service classes of its actors, without which {@code ServiceLoader}
 * can't find them. This is an error rather than a warning because the failure would only appear on another node, as an
 * unknown actor class.
 */
public final class ModuleProvidesCheck {
    private static final String INDENT = "    ";

    private ModuleProvidesCheck() {}

    /** Returns an error if the module doesn't provide all of the classes in {@code written}. */
    public static Optional<Violation> check(ProvidesDirective module, Set<String> written) {
        var missing = new TreeSet<>(written);
        missing.removeAll(module.indexes());
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        var all = new TreeSet<>(module.indexes());
        all.addAll(written);
        return Optional.of(Violation.of(
                        Code.INDEX_NOT_PROVIDED,
                        module.origin(),
                        "the module " + module.module() + " does not provide " + String.join(", ", missing))
                .because("nodes and journals look up actors by name, and in a named module ServiceLoader finds only"
                        + " provided classes")
                .help(
                        module.indexes().isEmpty()
                                ? "add to module-info.java:"
                                : "replace the existing provides directive in module-info.java with:")
                .withSnippet(line(List.copyOf(all))));
    }

    private static List<String> line(List<String> indexes) {
        var lines = new ArrayList<String>();
        lines.add(INDENT + "provides dev.casty.spi.ActorTypes with");
        indexes.forEach(each -> lines.add(INDENT.repeat(3) + each + ","));
        lines.set(lines.size() - 1, lines.getLast().replace(",", ";"));
        return lines;
    }
}
