package dev.casty.processor.validate;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Declaration;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.Spelling;
import java.util.List;
import java.util.Locale;
import javax.lang.model.SourceVersion;

/** Formats the method stubs that diagnostics offer for pasting into a class. */
final class Stub {
    private static final String STEP = "    ";

    private Stub() {}

    /** Returns a handler for a message, with the message's reply type. */
    static List<String> handler(Declaration holder, Message message) {
        var spelling = new Spelling(holder.name());
        var head = spelling.code(message.reply()) + " " + name(message.name().simpleName()) + "("
                + spelling.code(message.type()) + " msg)";
        return message.reply().equals(TypeName.VOID) ? of(holder, "@On", head) : returning(holder, "@On", head);
    }

    /** Returns an empty {@code void} method with this signature. */
    static List<String> of(Declaration holder, String annotation, String head) {
        var indent = indent(holder);
        return List.of(indent + annotation, indent + head + " {}");
    }

    /** Derives a method name from the message's name. */
    private static String name(String message) {
        var name = message.substring(0, 1).toLowerCase(Locale.ROOT) + message.substring(1);
        return SourceVersion.isKeyword(name) ? "on" + message : name;
    }

    private static List<String> returning(Declaration holder, String annotation, String head) {
        var indent = indent(holder);
        return List.of(
                indent + annotation,
                indent + head + " {",
                indent + STEP + "throw new UnsupportedOperationException(\"not implemented\");",
                indent + "}");
    }

    private static String indent(Declaration holder) {
        return STEP.repeat(holder.name().simpleNames().size());
    }
}
