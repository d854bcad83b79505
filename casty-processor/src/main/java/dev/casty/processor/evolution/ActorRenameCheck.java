package dev.casty.processor.evolution;

import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Schema;
import dev.casty.processor.schema.SchemaType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the former names of a durable actor that the schema file doesn't list yet: durable actors in the file that no
 * longer exist. If the actor was renamed, it would refuse to start from their states.
 */
final class ActorRenameCheck {
    private final Evolution evolution;
    private final List<String> names;

    ActorRenameCheck(Evolution evolution, boolean mayBeShared) {
        this.evolution = evolution;
        boolean isNew = evolution.actor().durability() instanceof Durable
                && stateOf(evolution.recorded(), evolution.subject()).isEmpty()
                && evolution.versions().archived().isEmpty();
        names = isNew ? find(mayBeShared) : List.of();
    }

    private List<String> find(boolean mayBeShared) {
        var dropped = evolution.declarations().acknowledged(evolution.className(), FieldChanges.DROPPED);
        return evolution.recorded().facts().stream()
                .filter(each -> each.verb().isState())
                .map(Fact::subject)
                .distinct()
                .filter(each -> !dropped.contains(each) && (!mayBeShared || isSimilar(each)))
                .filter(each -> evolution.actorsNamed(each).isEmpty())
                .toList();
    }

    /** In a shared file, an actor that can't be found usually belongs to another module. */
    private boolean isSimilar(String other) {
        var fields = stateOf(evolution.current(), evolution.subject());
        return SchemaType.labelOf(other).equals(SchemaType.labelOf(evolution.className()))
                || evolution.relatedTypes(other).stream()
                        .map(ActorRenameCheck::packageOf)
                        .anyMatch(packageOf(evolution.className())::equals)
                || stateOf(evolution.recorded(), other).equals(fields);
    }

    static String packageOf(String type) {
        return type.substring(0, Math.max(0, type.lastIndexOf('.')));
    }

    private static Set<String> stateOf(Schema schema, String actor) {
        return schema.of(actor).stream()
                .filter(each -> each.verb().isState())
                .map(Fact::name)
                .collect(Collectors.toSet());
    }

    /** Returns the advice to keep the old name, if there is a predecessor. */
    private Optional<String> advice() {
        return names.stream()
                .findFirst()
                .map(first ->
                        "if it was called " + NameList.format(names) + ", add @StableName(\"" + first + "\") to it;");
    }

    Optional<Violation> check() {
        return advice().map(advice -> Violation.of(
                        Code.RENAMED_ACTOR,
                        evolution.origin(),
                        evolution.label() + " is a new durable actor, and " + NameList.format(names)
                                + " no longer exist" + (names.size() == 1 ? "s" : ""))
                .because("an actor refuses to start from a state that was stored under another class name")
                .help(
                        advice,
                        "if it doesn't take over that state, add "
                                + FieldChanges.annotation(FieldChanges.DROPPED, names) + " to it;",
                        "if no journal has that state anymore, delete the old actor's lines from " + evolution.file()));
    }
}
