package dev.casty.processor.evolution;

import dev.casty.processor.model.FollowedType;
import dev.casty.processor.model.Message;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a follower still takes {@code Emitted} for each event type that it took before. {@link MessageRule}
 * covers a single type that has at most been renamed.
 */
record FollowedTypeRule(Evolution evolution, TypeComparison types) {

    /** Returns whether a line is about an {@code Emitted} whose single event type is now one of several, or replaced. */
    static boolean covers(Evolution evolution, Fact takes) {
        var arguments = SchemaType.parse(takes.type()).arguments();
        return takes.name().equals(FollowedType.EMITTED.reflectionName())
                && !arguments.isEmpty()
                && (evolution.actor().protocol().messages().stream().anyMatch(Message::followsSeveral)
                        || isReplaced(evolution, takes, arguments.getFirst()));
    }

    /** If the old class still exists, the new one is not its new name, however similar their components are. */
    private static boolean isReplaced(Evolution evolution, Fact takes, SchemaType event) {
        return evolution.declarations().find(event.text(), "").isPresent()
                && evolution.current().part(takes.subject(), Verb.TAKES, takes.name()).stream()
                        .anyMatch(each -> !evolution.recorded().facts().contains(each));
    }

    Stream<Violation> check() {
        return Stream.concat(
                evolution.recordedParts(Verb.FOLLOWS).stream().flatMap(each -> check(each, each.type(), named(each))),
                evolution.recordedParts(Verb.TAKES).stream()
                        .filter(each -> covers(evolution, each))
                        .flatMap(this::checkSingle));
    }

    private List<FollowedType> followed() {
        return evolution.actor().protocol().messages().stream()
                .flatMap(each -> each.followed().stream())
                .toList();
    }

    private Optional<FollowedType> named(Fact line) {
        var name = evolution.currentName(line, followed());
        return followed().stream()
                .filter(each -> Fact.escaped(each.stableName()).equals(name))
                .findFirst();
    }

    /** A single type is stored without a name, so the line has only its class. */
    private Stream<Violation> checkSingle(Fact line) {
        var written = SchemaType.parse(line.type()).arguments().getFirst();
        var reader = followed().stream()
                .filter(each -> each.name().reflectionName().equals(written.text())
                        || each.name().simpleName().equals(written.text())
                        || each.stableName().equals(written.text())
                        || each.aliases().contains(written.text()))
                .findFirst();
        return check(line, written.text(), reader);
    }

    private Stream<Violation> check(Fact line, String written, Optional<FollowedType> reader) {
        var label = "Emitted<" + SchemaType.labelOf(written) + ">";
        var read = reader.stream().flatMap(this::currentType).toList();
        if (read.isEmpty()) {
            return Stream.of(RemovalError.of(
                    evolution,
                    line,
                    "if the type was renamed, add @StableName(\""
                            + (line.verb() == Verb.FOLLOWS ? line.name() : written) + "\") to it;",
                    evolution.origin(),
                    evolution.label() + " no longer accepts " + label + ", but such events may still be pending"));
        }
        read.forEach(each -> types.compare(line, written, each, label, evolution.origin(), evolution.useOfMessages()));
        return Stream.empty();
    }

    private Stream<String> currentType(FollowedType type) {
        return followed().size() > 1
                ? evolution.currentPart(Verb.FOLLOWS, Fact.escaped(type.stableName())).stream()
                        .map(Fact::type)
                : evolution.currentPart(Verb.TAKES, FollowedType.EMITTED.reflectionName()).stream()
                        .map(each -> SchemaType.parse(each.type())
                                .arguments()
                                .getFirst()
                                .text());
    }
}
