package dev.casty.benchmarks.carts;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the class path of a {@link CartsFork} for the options {@code --classes} and {@code --aot}. */
final class ClassPaths {
    private static final List<String> MODULES =
            List.of("annotations", "runtime", "cluster", "postgres", "processor", "testkit");

    private ClassPaths() {}

    /** Returns the class path, and writes any classes and jars that it needs to {@code folder}. */
    static String of(CartOptions options, Path folder) throws IOException {
        var entries = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(Files::exists)
                .toList();
        if (options.classes() != null) {
            entries = withCheckout(entries, options.classes(), folder);
        }
        return join(options.aot() ? asJars(entries, folder) : entries);
    }

    /** Recompiles this package with the other checkout's processor, because generated code may need its own runtime. */
    private static List<Path> withCheckout(List<Path> own, Path checkout, Path folder) throws IOException {
        var classes = Files.createDirectory(folder.resolve("classes"));
        var sources = sources(own);
        var entries = new ArrayList<>(List.of(classes, sources.resolve("resources")));
        for (var module : MODULES) {
            entries.add(checkout.resolve("casty-" + module + "/target/classes").toRealPath());
        }
        own.stream()
                .filter(each -> Files.isRegularFile(each)
                        && !each.getFileName().toString().startsWith("casty-"))
                .forEach(entries::add);
        var root = sources.resolve("java");
        var flags =
                Stream.of("-proc:full", "-implicit:class", "-d", classes, "-cp", join(entries), "-sourcepath", root);
        try (var files =
                Files.list(root.resolve(ClassPaths.class.getPackageName().replace('.', '/')))) {
            run("javac", Stream.concat(flags, files));
        }
        return entries;
    }

    private static Path sources(List<Path> entries) {
        return entries.stream()
                .map(each -> each.toAbsolutePath().resolve("../../src/main").normalize())
                .filter(each -> Files.exists(each.resolve("java/dev/casty/benchmarks")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("--classes requires running from a checkout"));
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

    private static void run(String tool, Stream<?> arguments) throws IOException {
        var words = arguments.map(String::valueOf).toArray(String[]::new);
        int status = ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.out, words);
        if (status != 0) {
            throw new IOException(tool + " failed with status " + status);
        }
    }

    private static String join(List<Path> entries) {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
