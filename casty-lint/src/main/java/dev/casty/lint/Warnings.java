package dev.casty.lint;

import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.util.List;
import javax.tools.Diagnostic.Kind;

/** Prints warnings in the format of the annotation processor's errors, unless they are suppressed. */
record Warnings(Trees trees) {
    /**
     * Prints a warning at a position in the source.
     *
     * @param code such as {@code CASTY-0603}
     * @param problem a self-contained, one-line description of the problem
     * @param help the lines of the suggested fix
     */
    void print(String code, TreePath position, String problem, List<String> help) {
        if (!isSuppressed(code, position)) {
            var text = "[" + code + "] " + problem + "\n  help: " + String.join("\n        ", help)
                    + "\n  docs: docs/errors/" + code + ".md, or java -jar casty-processor.jar --explain " + code;
            trees.printMessage(Kind.WARNING, text, position.getLeaf(), position.getCompilationUnit());
        }
    }

    private boolean isSuppressed(String code, TreePath position) {
        for (var each = position; each != null; each = each.getParentPath()) {
            var element = switch (each.getLeaf().getKind()) {
                case CLASS, RECORD, ENUM, INTERFACE, METHOD, VARIABLE -> trees.getElement(each);
                default -> null;
            };
            var suppressed = element == null ? null : element.getAnnotation(SuppressWarnings.class);
            if (suppressed != null && List.of(suppressed.value()).contains(code)) {
                return true;
            }
        }
        return false;
    }
}
