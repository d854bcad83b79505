package dev.casty.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Jvm;
import dev.casty.tests.fixtures.Released;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A program that a release has compiled, and that runs in a process of its own. */
public final class ReleasedProgram {
    private final Path jars;

    private final Path folder;
    private final String mainClass;

    private ReleasedProgram(Path jars, Path folder, String mainClass) {
        this.jars = jars;
        this.folder = folder;
        this.mainClass = mainClass;
    }

    /** Compiles the resource {@code released/<mainClass>.java.txt}, together with other sources. */
    public static ReleasedProgram compile(String release, Path folder, String mainClass, String... others)
            throws IOException, InterruptedException {
        var program = new ReleasedProgram(Released.jars(release), folder, mainClass);
        var source = Files.copy(
                Path.of("src/test/resources/released", mainClass + ".java.txt"), folder.resolve(mainClass + ".java"));
        var arguments = List.of("-proc:full", "-cp", program.released(), "-d", program.classes(), source.toString());
        Jvm.javac()
                .run(Stream.concat(arguments.stream(), Stream.of(others)).toArray(String[]::new))
                .requireSuccess();
        return program;
    }

    /** Starts the program on the release's jars. */
    public Process startReleased(String... arguments) throws IOException {
        return startOn(released(), arguments);
    }

    /** Starts the same classes on this version. */
    Process startCurrent(String... arguments) throws IOException {
        return startOn(classPath(each -> !each.endsWith("test-classes") && !each.contains("fixtures")), arguments);
    }

    /** Returns what the latest process has printed so far. */
    public String output() throws IOException {
        return Files.readString(log());
    }

    /** Waits for a process to succeed, and returns what it has printed. */
    String outputOf(Process process) throws IOException, InterruptedException {
        try {
            boolean hasSucceeded = process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(hasSucceeded).as(output()).isTrue();
            return output();
        } finally {
            process.destroyForcibly();
        }
    }

    private Process startOn(String classPath, String... arguments) throws IOException {
        return Jvm.of(classes() + File.pathSeparator + classPath, mainClass)
                .command(arguments)
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
    }

    private String released() throws IOException {
        try (var files = Files.list(jars)) {
            var libraries = classPath(each -> each.endsWith(".jar") && !each.contains("/casty-"));
            return Stream.concat(files.map(Path::toString), Stream.of(libraries))
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    private static String classPath(Predicate<String> filter) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(filter)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private String classes() {
        return folder.resolve("classes").toString();
    }

    private Path log() {
        return folder.resolve("output.txt");
    }
}
