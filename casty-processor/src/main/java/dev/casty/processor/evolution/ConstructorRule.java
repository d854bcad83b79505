package dev.casty.processor.evolution;

import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Verb;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that an actor's constructors are compatible with those of earlier versions. During a rolling upgrade, nodes
 * create each other's actors, and a journal stores the arguments of an actor that has a reminder. Arguments are matched
 * by parameter name, and an {@code Optional} may be missing.
 */
record ConstructorRule(Evolution evolution, TypeComparison types) {
    Stream<Violation> check() {
        var known = constructors(evolution.recordedParts(Verb.NEEDS));
        var now = constructors(evolution.current().parts(evolution.subject(), Verb.NEEDS));
        var unmatched = known.stream().filter(each -> each.best(now).isEmpty()).toList();
        if (!unmatched.isEmpty()) {
            return unmatched.stream().map(each -> uncallable(each.line()));
        }
        known.forEach(each -> each.best(now).ifPresent(read -> compare(each, read)));
        boolean worksOnOldNodes = now.stream().anyMatch(each -> each.best(known).isPresent());
        return evolution.isClustered() && !known.isEmpty() && !worksOnOldNodes
                ? Stream.of(missingArguments(known.get(0).line()))
                : Stream.empty();
    }

    private static List<ConstructorParameters> constructors(List<Fact> lines) {
        return lines.stream().map(ConstructorParameters::of).toList();
    }

    private void compare(ConstructorParameters written, ConstructorParameters read) {
        read.types().forEach((name, type) -> {
            var before = written.types().get(name);
            if (before != null) {
                types.compare(
                        written.line(),
                        before,
                        type,
                        "the argument " + name + " of " + evolution.label(),
                        origin(name),
                        evolution.useOfMessages());
            }
        });
    }

    private Violation uncallable(Fact known) {
        boolean isKeyed = evolution.actor().key() instanceof KeyModel.Keyed;
        return Violation.of(
                        Code.REMOVED,
                        origin(""),
                        "no constructor of " + evolution.label() + " can be called with the earlier arguments "
                                + known.type())
                .because(
                        "nodes of the previous version send these arguments, and journals store them with reminders",
                        evolution.quoted(known))
                .help(
                        isKeyed
                                ? "restore the key's parameters;"
                                : "keep the old constructor in addition to the new one, or make each new parameter an"
                                        + " Optional;",
                        (isKeyed ? "if they were only renamed" : "if these arguments are no longer in use")
                                + ", delete the line from " + evolution.file());
    }

    private Violation missingArguments(Fact known) {
        return Violation.of(
                        Code.REMOVED,
                        origin(""),
                        "no constructor of " + evolution.label() + " supplies all arguments of the previous version: "
                                + known.type())
                .because(
                        "nodes of that version need them to create an actor that this version spawns",
                        evolution.quoted(known))
                .help("keep these parameters until no such node is running, and then delete the line from "
                        + evolution.file());
    }

    /** Returns the position of the first parameter with this name, or else of the first constructor. */
    private Origin origin(String parameter) {
        var constructors = evolution.actor().constructors();
        return constructors.stream()
                .flatMap(each -> each.arguments().stream())
                .filter(each -> Fact.escaped(each.name()).equals(parameter))
                .map(each -> each.origin())
                .findFirst()
                .or(() -> constructors.stream().map(Constructor::origin).findFirst())
                .orElseGet(evolution::origin);
    }
}
