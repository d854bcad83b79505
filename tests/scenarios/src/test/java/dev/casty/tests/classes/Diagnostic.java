package dev.casty.tests.classes;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** An error or warning with a position, from javac's output. */
public record Diagnostic(String file, String severity, String message) {
    private static final Pattern LINE = Pattern.compile("(?m)^(.+\\.java):\\d+: (error|warning): (.*)$");
    private static final Pattern CODE = Pattern.compile("^\\[(CASTY-\\d+)]");

    public static List<Diagnostic> parse(String output) {
        return LINE.matcher(output)
                .results()
                .map(each -> new Diagnostic(each.group(1).replace('\\', '/'), each.group(2), each.group(3)))
                .toList();
    }

    /** Returns whether the file is one of the program's sources, or was generated for them. */
    boolean belongsTo(Program program) {
        return ("/" + file).contains("/" + program.packageName() + "/");
    }

    /** The names of generated files start with the output folder. */
    boolean isInSourceOf(Program program) {
        return file.startsWith(program.packageName() + "/");
    }

    public boolean isError() {
        return severity.equals("error");
    }

    public Optional<String> code() {
        return CODE.matcher(message).results().map(each -> each.group(1)).findFirst();
    }

    @Override
    public String toString() {
        return file.substring(file.lastIndexOf('/') + 1) + ": " + severity + ": " + message;
    }
}
