package dev.casty.processor.evolution;

import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.stream.Stream;

/** Checks that an actor keeps the {@code @OnResult} methods of the calls that its stored states may contain. */
final class ResultHandlerRule {
    private ResultHandlerRule() {}

    static Stream<Violation> check(Evolution evolution) {
        return evolution.recorded().parts(evolution.subject(), Verb.CALLS).stream()
                .filter(each -> !isHandled(evolution, each))
                .map(each -> removed(evolution, each));
    }

    private static boolean isHandled(Evolution evolution, Fact call) {
        var messages = evolution.actor().calls().results().stream()
                .flatMap(each -> each.message().stream())
                .toList();
        return evolution.current().part(call.subject(), Verb.CALLS, evolution.currentName(call, messages)).stream()
                .anyMatch(each -> each.type().equals(call.type()));
    }

    private static Violation removed(Evolution evolution, Fact call) {
        return Violation.of(
                        Code.REMOVED,
                        evolution.origin(),
                        evolution.label() + " no longer has an @OnResult method for "
                                + SchemaType.parse(call.name()).label() + ", but such calls may still be open")
                .because(evolution.quoted(call))
                .help(
                        "if the message or its receiver was renamed, keep the old name with @StableName;",
                        "otherwise keep the method until no such call is open, and then delete the line from "
                                + evolution.file());
    }
}
