package dev.casty.processor.generate;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.generate.codec.KotlinDefaults;
import dev.casty.processor.generate.codec.SharedCodecs;
import dev.casty.processor.generate.operation.OperationRecordsWriter;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.generate.state.Detection;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.UnionModel;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.type.TypeTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The entry point of code generation, which returns the files for an actor or union. It skips any class whose name is
 * already taken.
 */
public final class Generator {
    private Generator() {}

    /**
     * Returns an actor's files. If the actor has errors, they cover only the parts that will compile.
     *
     * @param isValid whether the actor has no errors
     */
    public static List<GeneratedFile> generate(ActorModel actor, boolean isValid, SharedCodecs shared) {
        var compilable = ErrorRecovery.of(actor, isValid);
        var files = new ArrayList<GeneratedFile>();
        if (actor.ref().isFree()) {
            files.add(RefWriter.write(compilable));
        }
        if (actor.context().isFree()) {
            files.add(ContextWriter.write(compilable));
        }
        // The dispatch class of a private actor wouldn't compile.
        if (actor.dispatch().isFree() && actor.declaration().effectiveVisibility() != Visibility.PRIVATE) {
            var defaults = new KotlinDefaults(actor.dispatchClass());
            files.add(DispatchWriter.write(compilable, defaults, shared));
            Optional.ofNullable(actor.hosting().pool())
                    .filter(each -> each.type().isFree())
                    .ifPresent(each -> files.add(PoolWriter.write(compilable, each)));
            files.addAll(shared.takeFiles());
            defaults.file(actor.declaration()).ifPresent(files::add);
        }
        if (isValid) {
            files.add(SchemaDescriptionWriter.write(actor));
            files.addAll(ActorIndexWriter.write(compilable));
        }
        return files;
    }

    /** Returns the interface with the records of an actor's operations, which is independent of its other files. */
    public static Optional<GeneratedFile> operations(ActorModel actor) {
        return actor.operations().hasRecords()
                ? Optional.of(OperationRecordsWriter.write(ErrorRecovery.of(actor, false)))
                : Optional.empty();
    }

    /** Describes an actor's persisted fields and their change detection; empty if it is not durable. */
    public static Optional<String> state(ActorModel actor) {
        return Optional.of(SchemaDescriptionWriter.writeState(actor)).filter(each -> !each.isEmpty());
    }

    /** Returns the performance hints for a durable actor. */
    public static Stream<String> hints(ActorModel actor) {
        return Stream.concat(
                hint(actor, Detection::isUntrackedBecauseFinal, "are final", "Remove final"),
                hint(
                        actor,
                        Detection::isUntrackedBecauseShared,
                        "may be shared with another object or cast to another type",
                        "Avoid that"));
    }

    private static Stream<String> hint(
            ActorModel actor, BiPredicate<TypeTable, Field> isCostly, String reason, String remedy) {
        if (!(actor.durability() instanceof Durable durable)) {
            return Stream.empty();
        }
        var costly = durable.persisted().stream()
                .filter(each -> isCostly.test(actor.types(), each))
                .map(Field::name)
                .toList();
        return costly.isEmpty()
                ? Stream.empty()
                : Stream.of("these collections in " + actor.label() + " " + reason
                        + ", so all their elements are compared after each message: " + String.join(", ", costly)
                        + ". " + remedy + " so that they can record their own edits");
    }

    /**
     * Returns an empty placeholder class for a deferred actor or union. Without a new file the compiler runs no further
     * round, and every reference to the ref or context would become a follow-up error.
     */
    public static GeneratedFile pending(Declaration owner) {
        var file = new SourceFile(owner, Set.of(), Set.of());
        var name = String.join("_", owner.name().simpleNames()) + "Pending";
        var type = file.classBuilder(ClassName.get(owner.name().packageName(), name))
                .addJavadoc(
                        "A placeholder that deferred {@link $T} until other annotation processors had run.\n",
                        owner.name());
        return file.build(type);
    }

    /** Returns a placeholder class that makes the compiler look for a class before that is generated. */
    public static GeneratedFile referenceTo(ClassName missing, Declaration owner) {
        var file = new SourceFile(owner, Set.of(), Set.of());
        var type = file.classBuilder(missing.peerClass(missing.simpleName() + "_Reference"))
                .addField(missing, "actor");
        return file.build(type);
    }

    public static List<GeneratedFile> generate(UnionModel union) {
        return union.ref().isFree() ? List.of(UnionRefWriter.write(union)) : List.of();
    }
}
