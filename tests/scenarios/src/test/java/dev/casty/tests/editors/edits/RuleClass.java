package dev.casty.tests.editors.edits;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A helper that may throw an exception and call another helper. Neither shows in its signature. */
final class RuleClass extends Declared {
    @Nullable
    ExceptionClass thrown;

    @Nullable
    RuleClass next;

    /** The message that a further method asks. */
    @Nullable
    MessageClass asked;

    RuleClass(String name, Place place) {
        super(name, place);
    }

    @Override
    String source(SourceText file) {
        var call = next != null && next.exists() ? next.in(file) + ".check(); " : "";
        var failure = thrown != null && thrown.exists()
                ? "if (System.nanoTime() == 0) throw new " + thrown.in(file) + "(\"no\"); "
                : "";
        var asking = Stream.ofNullable(asked)
                .filter(Declared::exists)
                .map(each -> "static void ask(" + each.actor.refIn(file) + " ref) { " + each.call("ref", file) + "; }");
        return SourceText.block(
                "public final class " + name,
                Stream.concat(Stream.of("public static void check() { " + call + failure + "}"), asking));
    }
}
