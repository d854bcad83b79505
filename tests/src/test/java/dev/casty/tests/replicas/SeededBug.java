package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.docs.Compiled;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.regex.Pattern;

/**
 * Injects a deliberate bug that a test must find, by patching a module's sources, compiling them and loading them
 * instead of the real classes.
 */
public final class SeededBug {
    private final Path folder;
    private final Map<String, String> sources = new LinkedHashMap<>();

    private SeededBug(String folder) {
        this.folder = Path.of(folder);
    }

    public static SeededBug inCluster() {
        return new SeededBug("../casty-cluster/src/main/java/dev/casty/cluster");
    }

    public static SeededBug inRuntime() {
        return new SeededBug("../casty-runtime/src/main/java/dev/casty/runtime");
    }

    /** Replaces a piece of source text, which must occur exactly once. */
    public SeededBug change(String file, String original, String replacement) {
        var source = sources.computeIfAbsent(file, this::read);
        assertThat(source.split(Pattern.quote(original), -1))
                .as("%s must contain '%s' exactly once; update the seeded bug if that code has changed", file, original)
                .hasSize(2);
        sources.put(file, source.replace(original, replacement));
        return this;
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Instantiates a checker in a class loader that has the bug. The checker returns the violation for a seed, or an
     * empty string.
     */
    @SuppressWarnings("unchecked")
    public LongFunction<String> loadChecker(Class<? extends LongFunction<String>> checkerClass, Path classes)
            throws IOException, ReflectiveOperationException {
        var checker = (LongFunction<String>) newInstance(checkerClass, classes);
        return seed -> {
            var thread = Thread.currentThread();
            var before = thread.getContextClassLoader();
            thread.setContextClassLoader(checker.getClass().getClassLoader()); // so that its actor types are found
            try {
                return checker.apply(seed);
            } finally {
                thread.setContextClassLoader(before);
            }
        };
    }

    /** Instantiates a class in an isolated class loader that has the bug. */
    private Object newInstance(Class<?> type, Path classes) throws IOException, ReflectiveOperationException {
        var byName = new HashMap<String, String>();
        sources.forEach((file, text) -> byName.put(Path.of(file).getFileName().toString(), text));
        var compiled = Compiled.of(classes, byName, "-proc:none");
        assertThat(compiled.succeeded()).as(compiled.output()).isTrue();
        // The patched classes come first, and the class loader does not see the classes that are already loaded.
        var path = new ArrayList<>(List.of(classes.toUri().toURL()));
        for (var each : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(urlOf(each));
        }
        var loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        var constructor = loader.loadClass(type.getName()).getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }

    private static URL urlOf(String path) throws MalformedURLException {
        return Path.of(path).toUri().toURL();
    }
}
