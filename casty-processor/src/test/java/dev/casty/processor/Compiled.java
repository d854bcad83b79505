package dev.casty.processor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.Diagnostic;
import javax.tools.Diagnostic.Kind;
import javax.tools.JavaFileObject;

/**
 * The result of a test compilation.
 *
 * @param generated the text of each generated source and schema, by path
 * @param crash the exception that ended the compiler or the processor; empty if there was none
 */
record Compiled(List<Diagnostic<? extends JavaFileObject>> diagnostics, Map<String, String> generated, String crash) {
    /** Returns a copy with the files that were generated under {@code out}. */
    Compiled withGenerated(Path out) throws IOException {
        var texts = new TreeMap<String, String>();
        try (var files = Files.walk(out)) {
            for (var each : files.filter(file ->
                            file.toString().endsWith(".java") || file.toString().endsWith(".schema"))
                    .toList()) {
                texts.put(out.relativize(each).toString(), Files.readString(each));
            }
        }
        return new Compiled(diagnostics, texts, crash);
    }

    List<String> errors() {
        return diagnostics.stream()
                .filter(each -> each.getKind() == Kind.ERROR)
                .map(Compiled::oneLine)
                .toList();
    }

    /** Returns all errors, and the warnings in generated code. Warnings in the test's own sources are ignored. */
    List<String> problems() {
        return diagnostics.stream()
                .filter(each -> each.getKind() == Kind.ERROR || isOfGenerated(each))
                .map(Compiled::oneLine)
                .toList();
    }

    private boolean isOfGenerated(Diagnostic<? extends JavaFileObject> diagnostic) {
        return diagnostic.getKind() != Kind.NOTE
                && diagnostic.getSource() != null
                && generated.keySet().stream()
                        .anyMatch(path -> diagnostic.getSource().getName().endsWith(path));
    }

    private static String oneLine(Diagnostic<? extends JavaFileObject> diagnostic) {
        var source =
                diagnostic.getSource() == null ? "" : diagnostic.getSource().getName() + ":";
        return source + diagnostic.getLineNumber() + ": " + diagnostic.getMessage(Locale.ROOT);
    }
}
