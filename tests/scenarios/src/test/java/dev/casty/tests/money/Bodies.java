package dev.casty.tests.money;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Places the method bodies of one class according to a {@link Form}. */
final class Bodies {
    private static final Pattern CALL = Pattern.compile("ctx\\.call\\((\\w+)Ref");

    private final String owner;
    private final Form form;
    private final StringBuilder moved = new StringBuilder();

    Bodies(String owner, Form form) {
        this.owner = owner;
        this.form = form;
    }

    /** Returns the parameters that the statements use. */
    List<String> parameters(String body) {
        return Stream.of(
                        owner + "Context ctx",
                        "StepId id",
                        "@Provided World bank",
                        "@Provided Ledger ledger",
                        "long[] wage")
                .filter(each -> Pattern.compile("\\b" + nameOf(each) + "\\b")
                        .matcher(body)
                        .find())
                .toList();
    }

    /** Returns the statements themselves, or the invocation of a method that now contains them. */
    String place(String name, String body) {
        if (form == Form.INLINE || form == Form.HIDDEN_BODIES || body.isEmpty()) {
            return body;
        }
        var parameters = String.join(", ", parameters(body)).replace("@Provided ", "");
        var arguments = parameters(body).stream().map(Bodies::nameOf).collect(Collectors.joining(", "));
        if (form == Form.EXTRACTED) {
            // The processor's analysis treats static methods and the methods of a record differently.
            boolean isStatic = (owner + name).hashCode() % 2 == 0;
            move(isStatic ? "static " : "", name, parameters, body);
            return (isStatic ? "%sWork.%sBody(%s);\n" : "new %sWork().%sBody(%s);\n").formatted(owner, name, arguments);
        }
        // The generated context, which declares call, doesn't exist yet when the superclass is compiled.
        for (var receiver : CALL.matcher(body)
                .results()
                .map(each -> each.group(1))
                .distinct()
                .toList()) {
            parameters += ", BiConsumer<%1$sRef, Account.Change> call%1$s".formatted(receiver);
            arguments += ", ctx::call";
        }
        move(
                "",
                name,
                parameters.replace(owner + "Context", "ActorContext<?>"),
                CALL.matcher(body).replaceAll("call$1.accept($1Ref"));
        return "%sBody(%s);\n".formatted(name, arguments);
    }

    String extendsClause() {
        return form == Form.PRECOMPILED_SUPERCLASS ? " extends " + owner + "Work" : "";
    }

    /** Adds the class with the moved methods, if the form has one. */
    void addTo(Sources sources) {
        if (form == Form.EXTRACTED) {
            sources.addToLibrary(owner + "Work", "record %sWork() {\n%s}\n".formatted(owner, moved));
        } else if (form == Form.PRECOMPILED_SUPERCLASS) {
            sources.addToLibrary(owner + "Work", "abstract class %sWork {\n%s}\n".formatted(owner, moved));
        }
    }

    private void move(String modifiers, String name, String parameters, String body) {
        moved.append("%svoid %sBody(%s) {\n%s}\n"
                .formatted(modifiers, name, parameters, body.indent(4))
                .indent(4));
    }

    private static String nameOf(String parameter) {
        return parameter.substring(parameter.lastIndexOf(' ') + 1);
    }
}
