package dev.casty.processor.validate.state;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Migration;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedMigration;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.type.TypeShape.Product;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that an actor's migrations can be called, and that they form an unbroken chain up to its version. */
public final class MigrationMethodRule implements DurableRule {

    /** Returns the error for a migration outside of a durable actor. */
    public static Violation misplaced(MisplacedMigration migration) {
        return Violation.of(
                        Code.INVALID_MIGRATION,
                        migration.origin(),
                        migration.method() + " would never run, because "
                                + migration.holder().label() + " is not a durable actor")
                .help("declare it as a static method of the @Durable actor class (in Kotlin, add @JvmStatic)");
    }

    /** Describes a {@code @StateVersion} on a class that is not a durable actor. */
    public static Violation misplacedVersion(Declaration holder) {
        return Violation.of(
                        Code.INVALID_MIGRATION,
                        holder.origin(),
                        "@StateVersion has no effect, because " + holder.label() + " is not a durable actor")
                .help("move it to the class that has @Actor and @Durable, or remove it");
    }

    @Override
    public Stream<Violation> check(ActorModel actor, Durable durable) {
        if (durable.version() < 1) {
            return Stream.of(Violation.of(
                            Code.INVALID_MIGRATION,
                            durable.origin(),
                            "version must be at least 1, but was " + durable.version())
                    .help("remove the version, or set it to one more than the last migration's from"));
        }
        var invalid = durable.migrations().stream()
                .flatMap(each -> signature(actor, each).or(() -> position(durable, each)).stream())
                .toList();
        return invalid.isEmpty() ? new MigrationResultCheck(actor, durable).check() : invalid.stream();
    }

    private static Optional<Violation> signature(ActorModel actor, Migration migration) {
        var method = migration.method();
        if (!method.isStatic()
                || !method.accessible()
                || !method.typeParameters().isEmpty()) {
            return Optional.of(malformed(migration, "must be static, and must not be private or generic"));
        }
        if (method.parameters().size() != 1 || method.returnType().equals(TypeName.VOID)) {
            return Optional.of(malformed(migration, "must take the old state and return the new state"));
        }
        return type(actor, migration, migration.parameterType())
                .or(() -> type(actor, migration, method.returnType()))
                .or(() -> kotlinInput(actor, migration));
    }

    /** Generated code passes every old field to the constructor, so it would ignore defaults and body properties. */
    private static Optional<Violation> kotlinInput(ActorModel actor, Migration migration) {
        return actor.types().dataClass(migration.parameterType()).filter(_ -> !migration.isOfSavedState()).stream()
                .flatMap(data -> data.properties().stream())
                .filter(each -> each.hasOwnValue())
                .findFirst()
                .map(each -> violation(
                                migration,
                                "can't read the old field " + each.component().name())
                        .help("declare it in the primary constructor, without a default value"));
    }

    private static Optional<Violation> type(ActorModel actor, Migration migration, TypeName type) {
        var formatter = actor.formatter();
        var problems = actor.serializability().problems(formatter.label(type), type);
        if (!problems.isEmpty()) {
            var first = problems.get(0);
            return Optional.of(violation(migration, "uses a type that is not serializable: " + first.reason())
                    .because(first.path())
                    .help(first.help()));
        }
        return migration.isOfSavedState() || actor.types().shape(type) instanceof Product
                ? Optional.empty()
                : Optional.of(malformed(
                        migration, "must take and return records, but " + formatter.label(type) + " is not a record"));
    }

    private static Optional<Violation> position(Durable durable, Migration migration) {
        int from = migration.from();
        if (from < 1) {
            return Optional.of(violation(migration, "must migrate from version 1 or later, but from was " + from)
                    .help("the first version of every actor is 1"));
        }
        if (from >= durable.version()) {
            return Optional.of(violation(
                            migration,
                            "migrates from version " + from + ", but the actor's version is " + durable.version())
                    .help("annotate the actor with @StateVersion(" + (from + 1L) + ")"));
        }
        var first = durable.migration(from).orElseThrow();
        if (!first.equals(migration)) {
            return Optional.of(
                    violation(migration, "and " + first.method().label() + " both migrate from version " + from)
                            .help("merge them into one method, or give one of them the next version"));
        }
        int next = from + 1;
        return next == durable.version() || durable.migration(next).isPresent()
                ? Optional.empty()
                : Optional.of(violation(migration, "produces version " + next + ", but no migration reads that version")
                        .help("add a method with @Migrate(from = " + next + "), or lower the actor's version"));
    }

    private static Violation malformed(Migration migration, String problem) {
        return violation(migration, problem)
                .help(
                        migration.isOfSavedState()
                                ? "take the old saved value, and return the new one:"
                                : "declare one record with the old fields and one with the new fields:")
                .withSnippet(List.of(
                        "@Migrate(from = " + migration.from() + ")", "static After migrate(Before old) { ... }"));
    }

    static Violation violation(Migration migration, String problem) {
        return Violation.about(Code.INVALID_MIGRATION, migration.method(), problem);
    }
}
