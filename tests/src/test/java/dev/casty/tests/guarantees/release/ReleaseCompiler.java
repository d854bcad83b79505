package dev.casty.tests.guarantees.release;

import dev.casty.tests.docs.Compiled;
import dev.casty.tests.guarantees.program.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compiles the later releases as a user's build would, with the {@code casty.schema} of the first release. */
final class ReleaseCompiler {
    private static final String SCHEMA = "casty.schema";

    private final String firstSchema;

    /** If the schema check ever accepts this change, events must still reach the same followers. */
    private final boolean acceptsRenamedKeyComponent;

    ReleaseCompiler(Path scratch) throws IOException {
        var first = requireSuccess(compile(new Sources(), scratch.resolve("first"), "", "-proc:only"));
        firstSchema = Files.readString(first.folder().resolve(SCHEMA));

        var renamed = new Sources();
        new Changes(renamed).renameKeyComponent();
        var trial = compile(renamed, scratch.resolve("renamed"), firstSchema, "-proc:only");
        if (!trial.output().contains("error: [CASTY-0748]")) {
            requireSuccess(trial);
        }
        acceptsRenamedKeyComponent = trial.succeeded();
    }

    /** Writes the classes of a later release to an existing folder. */
    void compile(Release release, Path folder) throws IOException {
        var sources = new Sources();
        var changes = new Changes(sources);
        if (acceptsRenamedKeyComponent) {
            changes.renameKeyComponent();
        }
        changes.apply(release);
        // The schema check would demand a stable name for each message of the renamed worker.
        requireSuccess(
                release == Release.ONE_WAY
                        ? Compiled.withCasty(folder, sources.files())
                        : compile(sources, folder, firstSchema, "-proc:full"));
    }

    private static Compiled compile(Sources sources, Path folder, String schema, String mode) throws IOException {
        var file = Files.writeString(Files.createDirectories(folder).resolve(SCHEMA), schema);
        return Compiled.withCasty(
                folder, sources.files(), mode, "-Acasty.schema=" + file, "-Acasty.schema.update=true");
    }

    private static Compiled requireSuccess(Compiled compiled) {
        if (!compiled.succeeded()) {
            throw new IllegalStateException("the compiler must accept the release:\n" + compiled.output());
        }
        return compiled;
    }
}
