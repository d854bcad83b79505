package dev.casty.processor.evolution;

import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.stream.Stream;

/**
 * Checks that an actor keeps the {@code @OnResult} methods of the calls that its stored states may contain, and that
 * their messages and replies stay readable, unless the receiver's own check covers those.
 */
record ResultHandlerRule(Evolution evolution, TypeComparison types) {
    Stream<Violation> check() {
        return evolution.recordedParts(Verb.CALLS).stream().flatMap(this::check);
    }

    private Stream<Violation> check(Fact call) {
        var receiver = call.type();
        var messages = evolution.actor().calls().results().stream()
                .flatMap(each -> each.message().stream())
                .toList();
        var name = evolution.currentName(call, messages);
        if (!evolution.current().facts().contains(new Fact(call.subject(), Verb.CALLS, name, receiver))) {
            return Stream.of(removed(call));
        }
        if (!receiver.equals(evolution.subject())) { // MessageRule checks the actor's own messages
            compare(call, Verb.TAKES, name, "");
            compare(call, Verb.ANSWERS, name, "the reply to ");
        }
        return Stream.empty();
    }

    private void compare(Fact call, Verb verb, String currentName, String prefix) {
        var what = prefix + SchemaType.labelOf(call.name());
        for (var before : evolution.recorded().part(call.type(), verb, call.name())) {
            for (var now : evolution.current().part(call.type(), verb, currentName)) {
                types.compare(before, now.type(), what, evolution.origin(), TypeComparison.Use.STORED);
            }
        }
    }

    private Violation removed(Fact call) {
        return Violation.of(
                        Code.REMOVED,
                        evolution.origin(),
                        evolution.label() + " no longer has an @OnResult method for " + SchemaType.labelOf(call.name())
                                + ", but such calls may still be open")
                .because(evolution.quoted(call))
                .help(
                        "if the message or its receiver was renamed, keep the old name with @StableName;",
                        "otherwise keep the method until no such call is open, and then delete the line from "
                                + evolution.file());
    }
}
