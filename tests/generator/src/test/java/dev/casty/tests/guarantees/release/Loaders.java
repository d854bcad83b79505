package dev.casty.tests.guarantees.release;

import dev.casty.tests.fixtures.Project;
import dev.casty.tests.fixtures.Scratch;
import dev.casty.tests.guarantees.program.Release;
import dev.casty.tests.guarantees.program.RetryLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds each release on first use, in a temporary folder that is deleted when the JVM exits. Thread-safe. */
final class Loaders {
    private static final List<String> LISTINGS =
            List.of(ReleaseLoader.LISTINGS + "actors", ReleaseLoader.LISTINGS + "scheduled");

    private record Key(Release release, RetryLimit limit, Style style) {}

    private final Map<Key, ReleaseLoader> loaders = new HashMap<>();
    private final Path root = Scratch.untilExit("casty-releases");
    private @Nullable String firstSchema;

    /** The later releases have a retry limit of their own. */
    synchronized ReleaseLoader get(Release release, RetryLimit limit, Style style) {
        var key = new Key(release, release == Release.FIRST ? limit : RetryLimit.NONE, style);
        try {
            if (!loaders.containsKey(key)) {
                loaders.put(key, load(key));
            }
            return loaders.get(key);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ReleaseLoader load(Key key) throws IOException {
        if (key.equals(new Key(Release.FIRST, RetryLimit.NONE, Style.ORIGINAL))) {
            return loaderOf(null, Files.createTempDirectory(root, "first"));
        }
        return loaderOf(ReleaseLoader.PACKAGE, compile(key.release(), key.limit(), key.style()));
    }

    private static ReleaseLoader loaderOf(@Nullable String ownPackage, Path classes) throws IOException {
        for (var each : LISTINGS) {
            copyListings(ownPackage, ReleaseLoader.testClasses().resolve(each), classes.resolve(each));
        }
        return new ReleaseLoader(ownPackage, classes);
    }

    /** The schema check would demand a stable name for each message of the one-way release. */
    private Path compile(Release release, RetryLimit limit, Style style) throws IOException {
        var project = new Project(root);
        var sources = new Sources();
        if (release != Release.FIRST) {
            new Changes(sources).apply(release);
        } else if (limit == RetryLimit.THREE_ATTEMPTS) {
            new Changes(sources).limitAttempts(3);
        }
        style.apply(sources);
        if (release == Release.COMPATIBLE || release == Release.MIGRATING) {
            Files.writeString(project.schema(), firstSchema());
        }
        return project.compile(sources.files()).requireSuccess().folder();
    }

    private String firstSchema() throws IOException {
        if (firstSchema == null) {
            var project = new Project(root);
            project.compile(new Sources().files(), "-proc:only").requireSuccess();
            firstSchema = Files.readString(project.schema());
        }
        return firstSchema;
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
