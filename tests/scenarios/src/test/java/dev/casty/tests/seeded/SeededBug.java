package dev.casty.tests.seeded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.fixtures.Compiled;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A deliberate bug, which a file in {@code seeded-bugs} describes as a patch of the main code. The patched classes are
 * compiled into a folder that precedes the real ones on a class path, so the main code has no switch for it.
 *
 * @param test a test without fresh seeds that catches the bug in CI, as a module, a class and optionally a method or a
 *     stored program
 * @param searches the tests whose fresh seeds could find it, in the same form
 * @param sources the patched texts by file name
 */
public record SeededBug(String name, String test, List<String> searches, Map<String, String> sources) {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private static final Path FOLDER = Path.of("src/test/resources/seeded-bugs");

    /** Returns all bugs, or those that {@code -Dcasty.bugs} matches. */
    static List<String> names() throws IOException {
        try (var files = Files.list(FOLDER)) {
            return files.map(each -> each.getFileName().toString().replace(".txt", ""))
                    .filter(each -> each.matches(System.getProperty("casty.bugs", ".*")))
                    .sorted()
                    .toList();
        }
    }

    /** Reads a bug and applies its changes, whose original text must occur exactly once. */
    public static SeededBug named(String name) throws IOException {
        var paragraphs = Files.readString(FOLDER.resolve(name + ".txt")).split("\n\n", -1);
        var sources = new TreeMap<String, String>();
        for (var change : List.of(paragraphs).subList(1, paragraphs.length)) {
            var file = ROOT.resolve(values(change, "file:").getFirst());
            var source = sources.getOrDefault(file.getFileName().toString(), Files.readString(file));
            var original = values(change, "-").getFirst();
            assertThat(source.split(Pattern.quote(original), -1).length - 1)
                    .as(
                            "how often %s contains '%s'; update the seeded bug %s if that code has changed",
                            file, original, name)
                    .isOne();
            sources.put(
                    file.getFileName().toString(), source.replace(original, String.join("\n", values(change, "+"))));
        }
        return new SeededBug(
                name, values(paragraphs[0], "test:").getFirst(), values(paragraphs[0], "search:"), sources);
    }

    private static List<String> values(String paragraph, String prefix) {
        return paragraph
                .lines()
                .filter(each -> each.startsWith(prefix))
                .map(each -> each.substring(prefix.length()).strip())
                .toList();
    }

    /** Compiles the patched classes into a folder, and returns that. */
    Path compile(Path folder) {
        return Compiled.withCasty(folder, sources, "-proc:none")
                .requireSuccess()
                .folder();
    }

    /** Instantiates a class with this bug, in a class loader that sees none of the classes that are already loaded. */
    public Object newInstance(Class<?> type, Path folder) throws IOException, ReflectiveOperationException {
        var path = new ArrayList<>(List.of(compile(folder).toUri().toURL()));
        for (var each : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(each).toUri().toURL());
        }
        var loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        var constructor = loader.loadClass(type.getName()).getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }
}
