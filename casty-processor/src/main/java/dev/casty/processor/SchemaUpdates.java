package dev.casty.processor;

import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Schema;
import dev.casty.processor.schema.SchemaException;
import dev.casty.processor.schema.SchemaFile;
import dev.casty.processor.schema.StateVersions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import javax.annotation.processing.ProcessingEnvironment;
import javax.tools.Diagnostic.Kind;

/** Collects the changes to schema files, and writes them once the compilation is known to have succeeded. */
final class SchemaUpdates {
    private static final String JAVAC = "com.sun.tools.javac.processing.JavacProcessingEnvironment";

    /** kapt uses javac's environment, but only for annotation processing. It always sets this option. */
    private static final String KAPT = "kapt.kotlin.generated";

    private final ProcessingEnvironment environment;
    private final Map<SchemaFile, List<Accepted>> accepted = new LinkedHashMap<>();

    private record Accepted(String actor, int version, Schema facts) {}

    SchemaUpdates(ProcessingEnvironment environment) {
        this.environment = environment;
    }

    void add(SchemaFile file, String actor, int version, Schema facts) {
        accepted.computeIfAbsent(file, _ -> new ArrayList<>()).add(new Accepted(actor, version, facts));
    }

    /** Called in the last round, if processing has raised no error. */
    void writeOnSuccess(Collection<String> sources) {
        if (accepted.isEmpty()) {
            return;
        }
        var outcome = EclipseOutcome.of(environment.getFiler(), sources).orElse(null);
        if (outcome != null) {
            write(
                    ". They are removed again if the build fails",
                    (file, update) -> outcome.restoreOnFailure(file.path(), update.before(), update.after()));
            return;
        }
        if (!environment.getClass().getName().equals(JAVAC)
                || environment.getOptions().containsKey(KAPT)) {
            write(". This compiler doesn't report its outcome to Casty, so revert the file if the build fails");
            return;
        }
        CompilationOutcome.await(environment, sources, succeeded -> {
            if (succeeded) {
                write("");
            } else {
                accepted.keySet()
                        .forEach(each -> print(Kind.NOTE, each.name() + " was not updated, because of errors"));
            }
        });
    }

    private void write(String caveat) {
        write(caveat, (file, update) -> {});
    }

    private void write(String caveat, BiConsumer<SchemaFile, SchemaFile.Update> onWritten) {
        accepted.forEach((file, actors) -> {
            try {
                var update = file.update(known -> with(known, actors));
                onWritten.accept(file, update);
                if (update.newLines() > 0) {
                    print(Kind.NOTE, file.name() + " has " + update.newLines() + " new lines" + caveat);
                }
            } catch (SchemaException e) {
                print(Kind.ERROR, e.summary());
            }
        });
    }

    /** Archives first, because actors share types, and an archive must not contain another actor's new lines. */
    private static Schema with(Schema known, List<Accepted> actors) {
        var archived = known;
        for (var each : actors) {
            archived = new StateVersions(archived, each.actor()).advancedTo(each.version());
        }
        var facts = new ArrayList<Fact>(archived.facts());
        actors.forEach(each -> facts.addAll(each.facts().facts()));
        return new Schema(facts);
    }

    private void print(Kind kind, String message) {
        environment.getMessager().printMessage(kind, message);
    }
}
