package dev.casty.processor.report;

import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * An immutable description of a problem in the user's code, which a validator returns and the {@link Reporter} prints.
 *
 * @param summary the problem, in one line that makes sense on its own
 * @param details further lines that explain the problem
 * @param helpLines the lines of help text
 * @param withSnippet suggested code, with the indentation it needs
 */
public record Violation(
        Code code,
        Origin origin,
        String summary,
        List<String> details,
        List<String> helpLines,
        List<String> withSnippet) {

    /** Creates a violation without details or help. */
    public static Violation of(Code code, Origin origin, String summary) {
        return new Violation(code, origin, summary, List.of(), List.of(), List.of());
    }

    /** Creates a violation at a class. Its summary is the class's label, followed by {@code problem}. */
    public static Violation about(Code code, Declaration type, String problem) {
        return of(code, type.origin(), type.label() + " " + problem);
    }

    /** Creates a violation at a method. Its summary is the method's label, followed by {@code problem}. */
    public static Violation about(Code code, Method method, String problem) {
        return of(code, method.origin(), method.label() + " " + problem);
    }

    /** Returns a copy with these lines appended to the details. */
    public Violation because(String... lines) {
        return because(List.of(lines));
    }

    public Violation because(List<String> lines) {
        return new Violation(code, origin, summary, joined(details, lines), helpLines, withSnippet);
    }

    /** Returns a copy with these lines appended to the help text. */
    public Violation help(String... lines) {
        return help(List.of(lines));
    }

    public Violation help(List<String> lines) {
        return new Violation(code, origin, summary, details, joined(helpLines, lines), withSnippet);
    }

    /** Returns a copy whose help text, which must exist, ends with an alternative. */
    public Violation orHelp(String alternative) {
        var lines = new ArrayList<>(helpLines);
        lines.add(lines.removeLast() + ";");
        lines.add("or " + alternative);
        return new Violation(code, origin, summary, details, lines, withSnippet);
    }

    /** Returns a copy with these lines appended to the suggested code. */
    public Violation withSnippet(List<String> lines) {
        return new Violation(code, origin, summary, details, helpLines, joined(withSnippet, lines));
    }

    public Violation withSnippet(String... lines) {
        return withSnippet(List.of(lines));
    }

    private static List<String> joined(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }
}
