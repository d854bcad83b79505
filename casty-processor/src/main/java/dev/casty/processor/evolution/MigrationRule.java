package dev.casty.processor.evolution;

import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Migration;
import dev.casty.processor.model.type.TypeShape.Component;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.DidYouMean;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.ActorFacts;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Schema;
import dev.casty.processor.schema.Verb;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks each archived version of a state against the migrations. A stored field must be readable by the first
 * migration that takes it or, if none does, by the actor. Migration results are checked without the schema file.
 *
 * @param incompatibilities the list to which the rule adds its errors
 * @param risks the list to which it adds the risks
 */
record MigrationRule(Evolution evolution, List<Violation> incompatibilities, List<Violation> risks) {

    /** Reports an actor whose version is lower than the one in the file. */
    static Optional<Violation> downgrade(Evolution evolution) {
        int recorded = evolution.versions().current();
        if (!(evolution.actor().durability() instanceof Durable durable) || durable.version() >= recorded) {
            return Optional.empty();
        }
        return Optional.of(Violation.of(
                        Code.MISSING_MIGRATION,
                        durable.origin(),
                        evolution.label() + " has version " + durable.version() + ", but journals may contain version "
                                + recorded)
                .because("an actor refuses to start from a state with a higher version")
                .help(
                        "keep @StateVersion(" + recorded + "), even after removing old migrations;",
                        "if that version was never released, revert " + evolution.file()));
    }

    void check() {
        if (evolution.actor().durability() instanceof Durable durable) {
            evolution.versions().archived().forEach(version -> check(durable, version));
        }
    }

    private void check(Durable durable, int version) {
        var file = evolution.file() + ", v" + version;
        var stored = evolution.versions().archive(version);
        var first = durable.migration(version);
        if (first.isEmpty()) {
            incompatibilities.add(missing(durable, version));
            return;
        }
        checkNames(first.get(), stored);
        for (var migration : durable.migrations()) {
            if (migration.from() >= version) {
                stored = apply(
                        migration, evolution.with(stored, ActorFacts.ofInputs(evolution.actor(), migration), file));
            }
        }
        var rest = evolution.with(stored, evolution.current(), file);
        var types = new TypeComparison(rest);
        new StateRule(rest, types).check().forEach(incompatibilities::add);
        types.finish(incompatibilities, risks);
    }

    /** Checks the fields that a migration takes or overwrites, and returns the facts without them. */
    private Schema apply(Migration migration, Evolution step) {
        var inputs = names(migration.inputs(evolution.actor().types()));
        var outputs = names(migration.outputs(evolution.actor().types()));
        var affected = step.recorded().of(step.subject()).stream()
                .filter(each -> migration.isOfSavedState()
                        ? each.verb() == Verb.SAVES
                        : !each.isNothing() && (inputs.contains(each.name()) || outputs.contains(each.name())))
                .toList();
        var rest = step.recorded().without(affected);
        var types = new TypeComparison(step, migration.method().name());
        new StateRule(step, types).compareInputs(affected, migration);
        types.finish(incompatibilities, risks);
        var overwritten = step.with(new Schema(affected), step.current(), step.file());
        new FieldChanges(overwritten, step.subject(), step.subject(), Verb.KEEPS)
                .lost().stream().map(each -> overwrites(migration, each, step)).forEach(risks::add);
        return rest;
    }

    /** A misspelled component would always be null or zero. */
    private void checkNames(Migration migration, Schema stored) {
        if (migration.isOfSavedState()
                || !stored.parts(evolution.subject(), Verb.SAVES).isEmpty()) {
            return;
        }
        var fields = stored.parts(evolution.subject(), Verb.KEEPS).stream()
                .map(Fact::name)
                .distinct()
                .toList();
        for (var input : migration.inputs(evolution.actor().types())) {
            var name = Fact.escaped(input.stableName());
            if (!fields.contains(name)) {
                incompatibilities.add(Violation.of(
                                Code.MISSING_MIGRATION,
                                migration.method().origin(),
                                migration.method().name() + " takes " + name + ", but version " + migration.from()
                                        + " of " + evolution.label() + " has no such field")
                        .because("its fields are: " + String.join(", ", fields))
                        .help(DidYouMean.nearest(name, fields)
                                .map(each -> "did you mean " + each + "?")
                                .orElse("name each component after the stored field that it reads")));
            }
        }
    }

    private static Violation overwrites(Migration migration, Fact field, Evolution step) {
        return Violation.of(
                        Code.LOST_VALUES,
                        migration.method().origin(),
                        migration.method().name() + " overwrites the stored values of " + field.name()
                                + " without reading them")
                .because(step.quoted(field))
                .help("add " + field.name() + " to the record that the method takes");
    }

    private Violation missing(Durable durable, int version) {
        return Violation.of(
                        Code.MISSING_MIGRATION,
                        durable.origin(),
                        evolution.label() + " has no migration from version " + version
                                + ", which journals may contain")
                .help(
                        "add a static method with @Migrate(from = " + version + ");",
                        "if every state has been migrated, delete the lines \"" + evolution.subject() + " had v"
                                + version + "\" from " + evolution.file());
    }

    private static Set<String> names(List<Component> fields) {
        return fields.stream().map(each -> Fact.escaped(each.stableName())).collect(Collectors.toSet());
    }
}
