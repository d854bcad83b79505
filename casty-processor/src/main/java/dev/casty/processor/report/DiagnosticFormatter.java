package dev.casty.processor.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats a violation as the text of a compiler diagnostic.
 *
 * <pre>
 * [CASTY-0101] Cart has no handler for Checkout
 *   details
 *   help: what to do
 *
 *     code to paste, with the indentation it needs
 *
 *   docs: the page
 * </pre>
 *
 * <p>The first line must make sense on its own, because many tools show no other. The text is ASCII, because compilers
 * print in the terminal's encoding.
 */
public final class DiagnosticFormatter {
    private static final String INDENT = "  ";
    private static final String HELP = "help: ";

    private DiagnosticFormatter() {}

    public static String of(Violation violation) {
        var lines = new ArrayList<String>();
        lines.add("[" + violation.code() + "] " + violation.summary());
        violation.details().forEach(line -> lines.add(INDENT + line));
        addHelp(violation, lines);
        var code = violation.code();
        lines.add(INDENT + "docs: " + code.page() + ", or " + ExplainCommand.of(code));
        return ascii(String.join("\n", lines));
    }

    private static void addHelp(Violation violation, List<String> lines) {
        var label = HELP;
        for (var line : violation.helpLines()) {
            lines.add(INDENT + label + line);
            label = " ".repeat(HELP.length());
        }
        if (!violation.withSnippet().isEmpty()) {
            lines.add("");
            lines.addAll(violation.withSnippet());
            lines.add("");
        }
    }

    /** Replaces non-ASCII characters with Java Unicode escapes. */
    private static String ascii(String text) {
        return text.chars()
                .mapToObj(each -> each < 128 ? String.valueOf((char) each) : String.format("\\u%04X", each))
                .collect(Collectors.joining());
    }
}
