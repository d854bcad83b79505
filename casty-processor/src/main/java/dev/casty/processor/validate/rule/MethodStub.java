package dev.casty.processor.validate.rule;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.model.operation.Operation;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;

/** Formats the method stubs that diagnostics offer for pasting into a class. */
public final class MethodStub {
    private static final String INDENT = "    ";

    private MethodStub() {}

    /** Returns a handler for a message or an operation, with its reply type. */
    public static List<String> handler(ActorModel actor, Declaration holder, Message message) {
        var formatter = new TypeFormatter(holder.name());
        var operation = message.operation();
        var annotation = operation == null && actor.operations().usesMethods()
                ? "@On(" + formatter.code(message.name()) + ".class)"
                : "@On";
        var signature = formatter.code(message.reply()) + " "
                + (operation == null
                        ? name(message.name().simpleName()) + "(" + formatter.code(message.type()) + " msg)"
                        : operation.name() + parameters(operation, formatter));
        // A behavior must have every operation, and an empty one would acknowledge a payment without making it.
        return message.reply().equals(TypeName.VOID) && operation == null
                ? of(holder, annotation, signature)
                : throwing(holder, annotation, signature);
    }

    private static String parameters(Operation operation, TypeFormatter formatter) {
        return operation.arguments().stream()
                .map(each -> formatter.code(each.type()) + " " + each.name())
                .collect(Collectors.joining(", ", "(", ")"));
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

    private static List<String> throwing(Declaration holder, String annotation, String signature) {
        var indent = indent(holder);
        return List.of(
                indent + annotation,
                indent + signature + " {",
                indent + INDENT + "throw new UnsupportedOperationException(\"not implemented\");",
                indent + "}");
    }

    private static String indent(Declaration holder) {
        return INDENT.repeat(holder.name().simpleNames().size());
    }
}
