package dev.casty.processor.evolution;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.operation.Operation;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks that the schema file lists all of an actor's facts, so that the next version can be compared with them. */
record UpToDateRule(Evolution evolution) {
    private static final int MAX_SHOWN = 5;

    /** Reports one violation per subject. An entirely new type is reported through the part that uses it. */
    Stream<Violation> check() {
        if (!evolution.recorded().hasSubject(evolution.subject())) {
            return evolution.current().facts().isEmpty() ? Stream.empty() : Stream.of(unknown(evolution.label()));
        }
        var missing = evolution.current().missingIn(NullMarks.unmarked(evolution.recorded()));
        var version =
                missing.stream().filter(each -> each.verb() == Verb.VERSION).findFirst();
        if (version.isPresent()) {
            return Stream.of(unknown("version " + version.get().type() + " of " + evolution.label()));
        }
        return missing.stream()
                .filter(each -> evolution.recorded().hasSubject(each.subject()))
                .collect(groupingBy(Fact::subject, TreeMap::new, toList()))
                .entrySet()
                .stream()
                .map(each -> outOfDate(each.getKey(), each.getValue()));
    }

    private Violation unknown(String what) {
        return withHelp(
                Violation.of(
                        Code.SCHEMA_OUT_OF_DATE,
                        evolution.origin(),
                        evolution.file() + " does not list " + what + " yet"),
                List.of());
    }

    private String nameOf(Fact part) {
        return evolution.operation(part.name()).map(Operation::name).orElseGet(() -> SchemaType.labelOf(part.name()));
    }

    private Violation outOfDate(String subject, List<Fact> missing) {
        boolean isActor = subject.equals(evolution.subject());
        var label = isActor ? evolution.label() : evolution.labelOf(subject);
        var parts = missing.stream()
                .filter(each -> !each.isNothing())
                .map(each -> each.name().isEmpty() ? each.type() : nameOf(each))
                .distinct()
                .toList();
        var fact = parts.isEmpty()
                ? " does not record yet that " + label + " has no " + (isActor ? "persisted fields" : "components")
                : " does not list " + NameList.format(parts) + " of " + label + " yet";
        var changes = new FieldChanges(evolution, subject, subject, isActor ? Verb.KEEPS : Verb.HAS);
        var help = new ArrayList<String>();
        for (var each : missing) {
            if (each.verb() == changes.verb() && !each.isNothing()) {
                withoutDefault(each, evolution.operation(subject).isPresent() ? label : "the constructor of " + label)
                        .filter(_ -> changes.kotlinProperty(each).isEmpty())
                        .ifPresent(help::add);
            }
        }
        var violation = Violation.of(Code.SCHEMA_OUT_OF_DATE, origin(subject, missing.get(0)), evolution.file() + fact)
                .because(missing.stream()
                        .limit(MAX_SHOWN)
                        .map(each -> "new: " + each)
                        .toList());
        return withHelp(violation, help);
    }

    private Violation withHelp(Violation violation, List<String> help) {
        return violation
                .help(help)
                .help((help.isEmpty() ? "" : "then ") + "compile once with -Acasty.schema.update=true, and commit "
                        + evolution.file())
                .help("(with the pom.xml of an archetype: mvn clean compile -Dcasty.schema.update=true)");
    }

    private Origin origin(String subject, Fact first) {
        if (!subject.equals(evolution.subject())) {
            return evolution.origin(first);
        }
        return evolution.actor().durability() instanceof Durable durable && first.verb() == Verb.KEEPS
                ? durable.persisted().stream()
                        .filter(each -> Fact.escaped(each.stableName()).equals(first.name()))
                        .findFirst()
                        .map(each -> each.origin())
                        .orElseGet(evolution::origin)
                : evolution.origin();
    }

    private static Optional<String> withoutDefault(Fact added, String reader) {
        var type = SchemaType.parse(added.type());
        return added.verb() != Verb.HAS
                        || ValueConversions.isPrimitive(type)
                        || ContainerKind.of(type) == ContainerKind.OPTIONAL
                ? Optional.empty()
                : Optional.of("in existing data, " + added.name() + " is null: let " + reader + " give it a default;");
    }
}
