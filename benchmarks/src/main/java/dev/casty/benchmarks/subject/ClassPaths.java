package dev.casty.benchmarks.subject;

import dev.casty.benchmarks.fork.ForkedJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the class path of a fork that runs another version of Casty, or starts from an AOT cache. */
public final class ClassPaths {
    private static final List<String> MODULES =
            List.of("annotations", "runtime", "cluster", "postgres", "processor", "testkit");

    private ClassPaths() {}

    /**
     * Returns the class path, and writes any classes and jars that it needs to a new folder inside {@code parent}.
     *
     * @param program the main class, whose package contains the actors
     * @param version a compiled checkout, a folder with the jars of a release, or null for this version
     * @param javacOptions further options for compiling the actors against {@code version}
     */
    public static String of(Class<?> program, @Nullable Path version, boolean aot, Path parent, String... javacOptions)
            throws IOException {
        var folder = Files.createTempDirectory(parent, "class-path");
        var entries = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(Files::exists)
                .toList();
        if (version != null) {
            entries = withVersion(program, entries, version, folder, javacOptions);
        }
        return join(aot ? asJars(entries, folder) : entries);
    }

    /** Recompiles the actors with the other version's processor, because generated code may need its own runtime. */
    private static List<Path> withVersion(
            Class<?> program, List<Path> own, Path version, Path folder, String... javacOptions) throws IOException {
        var classes = Files.createDirectory(folder.resolve("classes"));
        var sources = sources(own);
        var entries = new ArrayList<>(List.of(classes, sources.resolve("resources")));
        for (var module : MODULES) {
            entries.add(module(version, "casty-" + module));
        }
        own.stream()
                .filter(each -> Files.isRegularFile(each)
                        && !each.getFileName().toString().startsWith("casty-"))
                .forEach(entries::add);
        var root = sources.resolve("java");
        var flags =
                Stream.of("-proc:full", "-implicit:class", "-d", classes, "-cp", join(entries), "-sourcepath", root);
        try (var files = Files.list(root.resolve(program.getPackageName().replace('.', '/')))) {
            run("javac", Stream.concat(Stream.concat(flags, Stream.of(javacOptions)), files));
        }
        return entries;
    }

    private static Path module(Path version, String name) throws IOException {
        try (var files = Files.list(version)) {
            return files.filter(each -> each.getFileName().toString().matches(name + "-[\\d.]+(-SNAPSHOT)?\\.jar"))
                    .findFirst()
                    .orElse(version.resolve(name + "/target/classes"))
                    .toRealPath();
        }
    }

    private static Path sources(List<Path> entries) {
        return entries.stream()
                .map(each -> each.toAbsolutePath().resolve("../../src/main").normalize())
                .filter(each -> Files.exists(each.resolve("java/dev/casty/benchmarks")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("measuring another version requires a checkout"));
    }

    /** The AOT cache doesn't support directories on the class path. */
    private static List<Path> asJars(List<Path> entries, Path folder) throws IOException {
        var jars = new ArrayList<Path>();
        for (var entry : entries) {
            if (Files.isDirectory(entry)) {
                var jar = folder.resolve(jars.size() + ".jar");
                run("jar", Stream.of("--create", "--no-compress", "--file", jar, "-C", entry, "."));
                jars.add(jar);
            } else {
                jars.add(entry);
            }
        }
        return jars;
    }

    /** Starts a process, because a compiler in this JVM would prefer this version's annotation processor. */
    private static void run(String tool, Stream<?> arguments) throws IOException {
        var command = Stream.concat(
                Stream.of(ForkedJvm.tool(tool), "-J-XX:TieredStopAtLevel=1"), arguments.map(String::valueOf));
        int status = new ProcessBuilder(command.toList())
                .inheritIO()
                .start()
                .onExit()
                .join()
                .exitValue();
        if (status != 0) {
            throw new IOException(tool + " failed with status " + status);
        }
    }

    private static String join(List<Path> entries) {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
