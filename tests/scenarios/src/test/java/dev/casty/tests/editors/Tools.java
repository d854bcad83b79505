package dev.casty.tests.editors;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.casty.tests.fixtures.Scratch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Finds the programs that build a workspace, and the jars of Casty that they need. */
final class Tools {
    private static final Path JARS = Scratch.untilExit("casty-jars");

    static final List<Path> RUNTIME = jars("casty-(runtime|annotations)|netty-(buffer|common)-|jspecify|slf4j-api");
    static final List<Path> PROCESSOR = jars("casty-(processor|annotations)|javapoet|jspecify");

    /** The exit status and the output of a program. */
    record Run(boolean succeeded, String output) {}

    private Tools() {}

    /** Skips the test if a program is not on the path, unless {@code -Dcasty.editors=required}. */
    static Path program(String name) throws IOException {
        var found = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(each -> Path.of(each, name))
                .filter(Files::isExecutable)
                .findFirst();
        if (found.isEmpty() && "required".equals(System.getProperty("casty.editors"))) {
            throw new IllegalStateException(name + " is not on the PATH");
        }
        return found.isPresent() ? found.get().toRealPath() : abort(name + " is not on the PATH");
    }

    /** Runs a program with the JDK of the tests. */
    static Run run(Path folder, String... command) throws IOException, InterruptedException {
        // A daemon that the program starts would keep a pipe open.
        var output = Files.createTempFile(JARS, "output", ".txt");
        var builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        int status = builder.start().waitFor();
        return new Run(status == 0, Files.readString(output));
    }

    /** Eclipse loads processors only from jars, but the build may have put Casty's modules on the class path as folders. */
    private static List<Path> jars(String names) {
        var pattern = Pattern.compile(names);
        var jars = new ArrayList<Path>();
        for (var each : System.getProperty("java.class.path").split(File.pathSeparator)) {
            var entry = Path.of(each);
            boolean isFolder = entry.endsWith(Workspace.CLASSES);
            var name = (isFolder ? entry.getParent().getParent() : entry).getFileName();
            if (pattern.matcher(name.toString()).lookingAt()) {
                jars.add(isFolder ? pack(entry, JARS.resolve(name + ".jar")) : entry);
            }
        }
        return jars;
    }

    private static Path pack(Path classes, Path jar) {
        var tool = ToolProvider.findFirst("jar").orElseThrow();
        if (tool.run(System.out, System.err, "-c", "-f", jar.toString(), "-C", classes.toString(), ".") != 0) {
            throw new IllegalStateException("can't pack " + classes);
        }
        return jar;
    }
}
