package dev.casty.processor.validate.rule;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.TypeFormatter;
import java.util.List;
import java.util.Locale;
import javax.lang.model.SourceVersion;

/** Formats the method stubs that diagnostics offer for pasting into a class. */
public final class MethodStub {
    private static final String INDENT = "    ";

    private MethodStub() {}

    /** Returns a handler for a message, with the message's reply type. */
    public static List<String> handler(Declaration holder, Message message) {
        var formatter = new TypeFormatter(holder.name());
        var signature = formatter.code(message.reply()) + " "
                + name(message.name().simpleName()) + "(" + formatter.code(message.type()) + " msg)";
        return message.reply().equals(TypeName.VOID) ? of(holder, "@On", signature) : returning(holder, signature);
    }

    /** Returns an empty {@code void} method with this signature. */
    public static List<String> of(Declaration holder, String annotation, String signature) {
        var indent = indent(holder);
        return List.of(indent + annotation, indent + signature + " {}");
    }

    /** Derives a method name from the message's name. */
    private static String name(String message) {
        var name = message.substring(0, 1).toLowerCase(Locale.ROOT) + message.substring(1);
        return SourceVersion.isKeyword(name) ? "on" + message : name;
    }

    private static List<String> returning(Declaration holder, String signature) {
        var indent = indent(holder);
        return List.of(
                indent + "@On",
                indent + signature + " {",
                indent + INDENT + "throw new UnsupportedOperationException(\"not implemented\");",
                indent + "}");
    }

    private static String indent(Declaration holder) {
        return INDENT.repeat(holder.name().simpleNames().size());
    }
}
