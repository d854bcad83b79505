package dev.casty.tests.guarantees.release;

import dev.casty.tests.fixtures.Defaults;
import dev.casty.tests.fixtures.Project;
import dev.casty.tests.fixtures.Scratch;
import dev.casty.tests.guarantees.program.Release;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds each release on first use, in a temporary folder that is deleted when the JVM exits. Thread-safe. */
final class Loaders {
    private static final List<String> LISTINGS =
            List.of(ReleaseLoader.LISTINGS + "actors", ReleaseLoader.LISTINGS + "scheduled");

    private record Key(Release release, Defaults defaults, Style style) {}

    private final Map<Key, ReleaseLoader> loaders = new HashMap<>();
    private final Map<Defaults, String> firstSchemas = new EnumMap<>(Defaults.class);
    private final Path root = Scratch.untilExit("casty-releases");

    synchronized ReleaseLoader get(Release release, Defaults defaults, Style style) {
        var key = new Key(release, defaults, style);
        try {
            if (!loaders.containsKey(key)) {
                loaders.put(key, load(release, defaults, style));
            }
            return loaders.get(key);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ReleaseLoader load(Release release, Defaults defaults, Style style) throws IOException {
        if (release == Release.OLDER) {
            var stalls = new Sources(ReleaseLoader.STALLS).files();
            return loaderOf(
                    ReleaseLoader.STALLS,
                    new Project(root, Defaults.V2)
                            .compile(stalls)
                            .requireSuccess()
                            .folder());
        } else if (release == Release.FIRST && defaults == Defaults.NEWEST && style == Style.ORIGINAL) {
            return loaderOf(null, Files.createTempDirectory(root, "first"));
        }
        return loaderOf(ReleaseLoader.PACKAGE, compile(release, defaults, style));
    }

    private static ReleaseLoader loaderOf(@Nullable String ownPackage, Path classes) throws IOException {
        for (var each : LISTINGS) {
            copyListings(ownPackage, ReleaseLoader.testClasses().resolve(each), classes.resolve(each));
        }
        return new ReleaseLoader(ownPackage, classes);
    }

    /** The schema check would demand a stable name for each message of the one-way release. */
    private Path compile(Release release, Defaults defaults, Style style) throws IOException {
        var project = new Project(root, defaults);
        var sources = new Sources();
        if (release != Release.FIRST) {
            new Changes(sources).apply(release);
        }
        style.apply(sources);
        if (release == Release.COMPATIBLE || release == Release.MIGRATING) {
            Files.writeString(project.schema(), firstSchema(defaults));
        }
        return project.compile(sources.files()).requireSuccess().folder();
    }

    private String firstSchema(Defaults defaults) throws IOException {
        if (!firstSchemas.containsKey(defaults)) {
            var project = new Project(root, defaults);
            project.compile(new Sources().files(), "-proc:only").requireSuccess();
            firstSchemas.put(defaults, Files.readString(project.schema()));
        }
        return firstSchemas.get(defaults);
    }

    /** Lists the checker's actors that the release takes from the classes of the tests. */
    private static void copyListings(@Nullable String ownPackage, Path folder, Path target) throws IOException {
        Files.createDirectories(target);
        try (var listings = Files.newDirectoryStream(folder, "*.guarantees.*")) {
            for (var each : listings) {
                if (ownPackage == null || !each.getFileName().toString().startsWith(ownPackage)) {
                    Files.copy(each, target.resolve(each.getFileName()));
                }
            }
        }
    }
}
