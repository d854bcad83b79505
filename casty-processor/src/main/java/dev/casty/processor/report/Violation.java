package dev.casty.processor.report;

import dev.casty.processor.model.Origin;
import java.util.ArrayList;
import java.util.List;

/**
 * An immutable description of a problem in the user's code, which a validator returns and the {@link Reporter} prints.
 *
 * @param fact the problem, in one line that makes sense on its own
 * @param evidence further lines that explain the problem
 * @param cure the lines of help text
 * @param paste suggested code, with the indentation it needs
 */
public record Violation(
        Code code, Origin origin, String fact, List<String> evidence, List<String> cure, List<String> paste) {
    public Violation {
        evidence = List.copyOf(evidence);
        cure = List.copyOf(cure);
        paste = List.copyOf(paste);
    }

    /** Creates a violation without details or help. */
    public static Violation of(Code code, Origin origin, String fact) {
        return new Violation(code, origin, fact, List.of(), List.of(), List.of());
    }

    /** Returns a copy with these lines appended to the details. */
    public Violation because(String... lines) {
        return because(List.of(lines));
    }

    public Violation because(List<String> lines) {
        return new Violation(code, origin, fact, joined(evidence, lines), cure, paste);
    }

    /** Returns a copy with these lines appended to the help text. */
    public Violation help(String... lines) {
        return new Violation(code, origin, fact, evidence, joined(cure, List.of(lines)), paste);
    }

    /** Returns a copy with these lines appended to the suggested code. */
    public Violation paste(List<String> lines) {
        return new Violation(code, origin, fact, evidence, cure, joined(paste, lines));
    }

    public Violation paste(String... lines) {
        return paste(List.of(lines));
    }

    private static List<String> joined(List<String> some, List<String> more) {
        var all = new ArrayList<>(some);
        all.addAll(more);
        return all;
    }
}
