package dev.casty.processor.evolution;

import dev.casty.processor.model.Message;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.stream.Stream;

/**
 * Checks that an actor still accepts the messages that older nodes send or that journals store as reminders and
 * deliveries, and that its replies stay compatible with those that older nodes expect or that journals store.
 */
record MessageRule(Evolution evolution, TypeComparison types) {

    Stream<Violation> check() {
        return evolution.recordedParts(Verb.TAKES).stream()
                .filter(each -> !FollowedTypeRule.covers(evolution, each))
                .flatMap(this::check);
    }

    private Stream<Violation> check(Fact known) {
        var name = evolution.currentName(known, evolution.actor().protocol().messages());
        var accepted = evolution.currentPart(Verb.TAKES, name);
        if (accepted.isEmpty()) {
            return Stream.of(removed(known));
        }
        accepted.forEach(
                now -> types.compare(known, now.type(), label(known), origin(name), evolution.useOfMessages()));
        return reply(known, name);
    }

    private Violation removed(Fact known) {
        return RemovalError.ofActorPart(
                evolution,
                known,
                evolution.label() + " no longer accepts " + label(known)
                        + ", but journals or older nodes may still deliver it");
    }

    private Stream<Violation> reply(Fact message, String currentName) {
        var now = evolution.currentPart(Verb.ANSWERS, currentName);
        return evolution.recorded().part(evolution.subject(), Verb.ANSWERS, message.name()).stream()
                .flatMap(before -> now.stream().flatMap(each -> reply(message, before, each)));
    }

    private Stream<Violation> reply(Fact message, Fact before, Fact now) {
        if (isVoid(before) != isVoid(now)) {
            return Stream.of(replyChanged(message, before, now));
        }
        if (!isVoid(now)) {
            types.compare(
                    before,
                    now.type(),
                    "the reply to " + label(message),
                    origin(message.name()),
                    evolution.useOfMessages());
        }
        return Stream.empty();
    }

    private static boolean isVoid(Fact reply) {
        return reply.type().equals(SchemaType.NO_VALUE);
    }

    private Violation replyChanged(Fact message, Fact before, Fact now) {
        var change = isVoid(now)
                ? " changed from " + SchemaType.labelOf(before.type()) + " to void"
                : " changed from void to " + SchemaType.labelOf(now.type());
        var reason = evolution.isClustered()
                ? "nodes of the previous version still expect the old reply type"
                : "journals store the replies to calls and once requests";
        var condition =
                evolution.isClustered() ? "no node of that version is still running" : "no such reply is stored";
        return Violation.of(Code.UNREADABLE_TYPE, origin(message.name()), "the reply to " + label(message) + change)
                .because(reason, evolution.quoted(before))
                .help(
                        "add a new message for the new reply type;",
                        "if " + condition + ", delete the line from " + evolution.file());
    }

    private Origin origin(String stableName) {
        return evolution.actor().protocol().messages().stream()
                .filter(each -> Fact.escaped(each.stableName()).equals(stableName))
                .map(Message::origin)
                .findFirst()
                .orElseGet(evolution::origin);
    }

    private String label(Fact message) {
        return evolution.labelOf(message.name());
    }
}
