package dev.casty.processor.validate.state;

import static dev.casty.processor.validate.state.MigrationMethodRule.violation;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Migration;
import dev.casty.processor.model.type.TypeShape.Component;
import dev.casty.processor.report.Violation;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that no value is lost between migrations: each field that a migration returns must be read, with the same
 * type, by a later migration or by the actor.
 */
record MigrationResultCheck(ActorModel actor, Durable durable) {

    /** The later migration or the actor that next reads a field, and the type that it expects. */
    private record Reader(String label, TypeName type) {}

    Stream<Violation> check() {
        // StateMethods reports a missing or duplicate @SaveState method.
        return durable.isCustom() && durable.saves().size() != 1
                ? Stream.empty()
                : durable.migrations().stream().flatMap(this::check);
    }

    private Stream<Violation> check(Migration migration) {
        var outputs = migration.outputs(actor.types());
        var removed = migration.inputs(actor.types()).stream()
                .filter(input ->
                        outputs.stream().noneMatch(each -> each.stableName().equals(input.stableName())));
        return Stream.concat(
                outputs.stream().flatMap(each -> checkOutput(migration, each).stream()),
                removed.flatMap(each -> checkRemoved(migration, each).stream()));
    }

    private Optional<Violation> checkOutput(Migration migration, Component output) {
        var name = migration.isOfSavedState() ? "the state" : output.stableName();
        var reader = nextReader(migration, output.stableName());
        if (reader.isEmpty()) {
            return Optional.of(violation(migration, "returns " + name + ", which would be lost")
                    .because("neither a later migration nor a persisted field of " + actor.label() + " reads it")
                    .help("give the component the stored name of a field, or remove it"));
        }
        return reader.filter(each -> !each.type().equals(output.type()))
                .map(each -> violation(
                                migration,
                                "returns " + name + " as " + actor.formatter().label(output.type()) + ", but "
                                        + each.label() + " expects "
                                        + actor.formatter().label(each.type()))
                        .help("use the same type in both places, or add a migration that converts it"));
    }

    private Optional<Violation> checkRemoved(Migration migration, Component input) {
        return nextReader(migration, input.stableName())
                .map(each -> violation(
                                migration,
                                "takes " + input.stableName() + " but doesn't return it, although " + each.label()
                                        + " needs it")
                        .because("a migration removes the fields that it takes from the state")
                        .help("add " + input.stableName() + " to "
                                + actor.formatter().label(migration.method().returnType())));
    }

    /** Returns empty if nothing reads the field, or if a later migration overwrites it first. */
    private Optional<Reader> nextReader(Migration after, String field) {
        for (var later : durable.migrations()) {
            if (later.from() > after.from()) {
                var input = typeOf(field, later.inputs(actor.types()).stream());
                if (input.isPresent()
                        || typeOf(field, later.outputs(actor.types()).stream()).isPresent()) {
                    return input.map(type -> new Reader(later.method().label(), type));
                }
            }
        }
        var type = durable.isCustom()
                ? Optional.of(durable.saves().get(0).returnType())
                : durable.persisted().stream()
                        .filter(each -> each.stableName().equals(field))
                        .map(each -> each.type())
                        .findFirst();
        return type.map(each -> new Reader(actor.label(), each));
    }

    private static Optional<TypeName> typeOf(String field, Stream<Component> components) {
        return components
                .filter(each -> each.stableName().equals(field))
                .map(Component::type)
                .findFirst();
    }
}
