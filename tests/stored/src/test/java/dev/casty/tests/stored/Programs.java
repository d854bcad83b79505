package dev.casty.tests.stored;

import dev.casty.depth.Jvm;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.Scratch;
import dev.casty.tests.stored.reader.Check;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles the releases' programs with this build's processor, and runs them on this build. Thread-safe. */
final class Programs {
    private static final Path SCRATCH = Scratch.untilExit("casty-stored");
    private static final Map<Path, Path> CLASSES = new HashMap<>();

    private Programs() {}

    /** Compiles one program at a time, because the compilations share a file manager. */
    static synchronized Compiled compile(Map<String, String> sources, String... options) throws IOException {
        return Compiled.withCasty(Files.createTempDirectory(SCRATCH, "classes"), sources, options);
    }

    /** Runs a pass of the release's program on the journals, which are given as their places by name. */
    static Jvm.Exit run(Release release, String pass, Map<String, String> journals)
            throws IOException, InterruptedException {
        return jvm(classes(release, pass), release.mainClass()).run(arguments(pass, release.data(), journals));
    }

    static Jvm jvm(Path classes, String mainClass) {
        return Jvm.of(
                classes + File.pathSeparator + libraries(),
                mainClass,
                "-Xmx512m",
                "-Dlogback.configurationFile=logback-reader.xml",
                "-D" + Check.PATIENCE_PROPERTY + "=" + Check.PATIENCE.toSeconds(),
                // With two carrier threads, JDK 25 can deadlock when several virtual threads load classes at once.
                "-Djdk.virtualThreadScheduler.parallelism=16");
    }

    static String[] arguments(String pass, Path data, Map<String, String> journals) {
        var arguments = new ArrayList<>(List.of(pass, data.toString()));
        journals.forEach((name, place) -> arguments.addAll(List.of(name, place)));
        return arguments.toArray(String[]::new);
    }

    /** Returns the class path without the fixtures, whose actors a system would find. */
    static String libraries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(each -> !each.matches(".*(fixtures.target.*|test-fixtures.*)"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** A folder with the name of the pass has the sources of another version of the application. */
    private static synchronized Path classes(Release release, String pass) throws IOException {
        var version = Files.exists(release.folder().resolve(pass)) ? pass : "src";
        var key = release.folder().resolve(version);
        if (!CLASSES.containsKey(key)) {
            CLASSES.put(
                    key,
                    compile(release.sources("src", version)).requireSuccess().folder());
        }
        return CLASSES.get(key);
    }
}
