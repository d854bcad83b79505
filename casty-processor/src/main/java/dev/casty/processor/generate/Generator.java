package dev.casty.processor.generate;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Declaration;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.UnionModel;
import dev.casty.processor.model.Visibility;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The entry point of code generation, which returns the files for an actor or union. It skips any class whose name is
 * already taken.
 */
public final class Generator {
    private Generator() {}

    /**
     * Returns an actor's files. If the actor has errors, they cover only the parts that will compile.
     *
     * @param flawless whether the actor has no errors
     */
    public static List<GeneratedFile> generate(ActorModel actor, boolean flawless) {
        var sound = SoundParts.of(actor, flawless);
        var files = new ArrayList<GeneratedFile>();
        if (actor.ref().isFree()) {
            files.add(new GeneratedFile.Source(RefWriter.write(sound)));
        }
        if (actor.context().isFree()) {
            files.add(new GeneratedFile.Source(ContextWriter.write(sound)));
        }
        // The dispatch class of a private actor wouldn't compile.
        if (actor.dispatch().isFree() && actor.declaration().reach() != Visibility.PRIVATE) {
            var defaults = new KotlinDefaults(actor.dispatch().name());
            files.add(new GeneratedFile.Source(DispatchWriter.write(sound, defaults)));
            defaults.file(actor.declaration()).ifPresent(files::add);
        }
        if (flawless) {
            files.add(SchemaWriter.write(actor));
            files.addAll(ListingWriter.write(sound));
        }
        return files;
    }

    /** Describes an actor's persisted fields and their change detection; empty if it is not durable. */
    public static Optional<String> state(ActorModel actor) {
        return Optional.of(SchemaWriter.writeState(actor)).filter(each -> !each.isEmpty());
    }

    /** Returns a performance hint for a durable actor, if there is one. */
    public static Optional<String> hint(ActorModel actor) {
        if (!(actor.durability() instanceof Durable durable)) {
            return Optional.empty();
        }
        var costly = durable.persisted().stream()
                .filter(each -> Detection.isCostlyByFinal(actor.types(), each))
                .map(Field::name)
                .toList();
        return costly.isEmpty()
                ? Optional.empty()
                : Optional.of("these collections in " + actor.declaration().label()
                        + " are final, so they are serialized after each message: " + String.join(", ", costly)
                        + ". Remove final to persist only their changes");
    }

    /**
     * Returns an empty placeholder class for a deferred actor or union. Without a new file the compiler runs no further
     * round, and every reference to the ref or context would become a follow-up error.
     */
    public static GeneratedFile pending(Declaration owner) {
        var file = new SourceFile(owner, Set.of(), Set.of());
        var name = String.join("_", owner.name().simpleNames()) + "Pending";
        var type = file.begin(ClassName.get(owner.name().packageName(), name))
                .addJavadoc(
                        "A placeholder that deferred {@link $T} until other annotation processors had run.\n",
                        owner.name());
        return new GeneratedFile.Source(file.end(type));
    }

    public static List<GeneratedFile> generate(UnionModel union) {
        return union.ref().isFree() ? List.of(new GeneratedFile.Source(UnionRefWriter.write(union))) : List.of();
    }
}
