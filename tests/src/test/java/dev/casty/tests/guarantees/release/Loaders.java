package dev.casty.tests.guarantees.release;

import dev.casty.tests.guarantees.program.Release;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds each release on first use, in a temporary folder that is deleted when the JVM exits. Thread-safe. */
final class Loaders {
    private static final String ACTOR_LISTINGS = ReleaseLoader.LISTINGS + "actors";

    private final Map<Release, ReleaseLoader> loaders = new EnumMap<>(Release.class);
    private @Nullable ReleaseCompiler compiler;

    synchronized ReleaseLoader get(Release release) {
        return loaders.computeIfAbsent(release, any -> {
            try {
                return new ReleaseLoader(release, build(release));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private Path build(Release release) throws IOException {
        var root = Files.createTempDirectory("casty-release");
        try {
            var classes = Files.createDirectory(root.resolve("classes"));
            copyListings(release, Files.createDirectories(classes.resolve(ACTOR_LISTINGS)));
            if (release != Release.FIRST) {
                compiler = compiler == null ? new ReleaseCompiler(root) : compiler;
                compiler.compile(release, classes);
            }
            return classes;
        } finally {
            try (var files = Files.walk(root)) {
                files.forEach(each -> each.toFile().deleteOnExit());
            }
        }
    }

    /** Lists the checker's actors that the release takes from the classes of the tests. */
    private static void copyListings(Release release, Path target) throws IOException {
        var folder = ReleaseLoader.testClasses().resolve(ACTOR_LISTINGS);
        try (var listings = Files.newDirectoryStream(folder, "*.guarantees.*")) {
            for (var each : listings) {
                if (release == Release.FIRST || !each.getFileName().toString().startsWith(ReleaseLoader.PACKAGE)) {
                    Files.copy(each, target.resolve(each.getFileName()));
                }
            }
        }
    }
}
