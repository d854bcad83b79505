package dev.casty.tests.guarantees.oracle;

/** A broken guarantee, with the observations that prove it. */
public record Violation(Kind kind, String evidence) {
    static Violation of(Kind kind, String format, Object... arguments) {
        return new Violation(kind, format.formatted(arguments));
    }

    @Override
    public String toString() {
        return "rule " + kind.rule() + ", " + kind + ": " + evidence;
    }
}
