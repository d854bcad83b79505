package dev.casty.tests.hosts;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The contents of the jars that run in an application. A new module is included without being named here. */
final class Modules {
    private static final Path ROOT = Path.of("..", "..");
    private static final Pattern RUNS_IN_APPLICATIONS =
            Pattern.compile("casty-(?!processor|lint|testkit|bom|.*archetype).*");

    private Modules() {}

    /** Returns the folder from which each jar is packed. */
    static List<Path> folders() throws IOException {
        try (var modules = Files.list(ROOT)) {
            return modules.map(each -> each.getFileName().toString())
                    .filter(RUNS_IN_APPLICATIONS.asMatchPredicate())
                    .map(Modules::folder)
                    .toList();
        }
    }

    static Path folder(String module) {
        return ROOT.resolve(module).resolve("target/classes");
    }

    /** Returns Casty and its dependencies, without the tests' own actors. */
    static Stream<Path> libraries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(each -> !each.endsWith("test-classes"));
    }

    /** Returns the resource names of all files in a folder. */
    static Stream<String> files(Path folder) {
        try (var files = Files.walk(folder)) {
            return files
                    .filter(Files::isRegularFile)
                    .map(each -> folder.relativize(each).toString().replace(File.separatorChar, '/'))
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
