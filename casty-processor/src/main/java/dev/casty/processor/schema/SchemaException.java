package dev.casty.processor.schema;

import java.util.List;

/** Thrown if a schema file is missing or malformed, or can't be read or written. */
public final class SchemaException extends Exception {
    private static final long serialVersionUID = 1;

    private final String summary;
    private final transient List<String> help;

    SchemaException(String summary, String... help) {
        super(summary);
        this.summary = summary;
        this.help = List.of(help);
    }

    /** Returns the problem, in one line. */
    public String summary() {
        return summary;
    }

    /** Returns the lines of help text. */
    public List<String> help() {
        return help;
    }
}
