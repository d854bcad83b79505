package dev.casty.tests.editors.edits;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A saga whose steps may call a helper. */
final class SagaClass extends Declared {
    final List<String> steps = new ArrayList<>();
    final List<String> methods = new ArrayList<>();
    private final String keyPrefix;

    /** A component of the start message. */
    @Nullable
    ValueClass argument;

    @Nullable
    RuleClass rule;

    /** The message that each step asks. */
    @Nullable
    MessageClass asked;

    SagaClass(String name, Place place, String keyPrefix) {
        super(name, place);
        this.keyPrefix = keyPrefix;
    }

    @Override
    String source(SourceText file) {
        var component = argument != null && argument.exists() ? argument.in(file) + " argument" : "";
        var call = rule != null && rule.exists() ? rule.in(file) + ".check(); " : "";
        var members = new ArrayList<>(List.of(
                "public record Begin(" + component + ") {}",
                "int done;",
                name + "(String id) {}",
                "@Start void begin(Begin message) {}"));
        if (asked != null && asked.exists()) {
            members.add(asked.actor.refIn(file) + " receiver;");
            call += asked.call("receiver", file) + "; ";
        }
        for (var each : steps) {
            members.add("@Step(undo = \"" + each + "Undone\") void " + each + "() { " + call + "done++; }");
            members.add("void " + each + "Undone() { done--; }");
        }
        methods.forEach(each -> members.add("boolean " + each + "() { return done > 0; }"));
        return SourceText.block("@Saga @Keyed(\"" + keyPrefix + "\")\npublic abstract class " + name, members.stream());
    }
}
