package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Jvm;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Runs an application in its own process as an IDE does, with its sources compiled into a class path directory. */
final class Program implements AutoCloseable {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private final Path classes;
    private final ConcurrentLinkedQueue<String> printed = new ConcurrentLinkedQueue<>();
    private Process process;

    Program(Path classes) {
        this.classes = classes;
    }

    void compile(String name, String text) {
        var source =
                new SimpleJavaFileObject(URI.create("memory:///" + name + ".java"), SimpleJavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return text;
                    }
                };
        var said = new StringWriter();
        var options = List.of(
                "-proc:full", "-parameters", "-d", classes.toString(), "-cp", CLASS_PATH, "-processorpath", CLASS_PATH);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .getTask(said, null, null, options, null, List.of(source))
                        .call())
                .as(said.toString())
                .isTrue();
    }

    void start(String mainClass, String... arguments) throws IOException {
        var program = Jvm.of(classes + File.pathSeparator + CLASS_PATH, mainClass);
        process = program.command(arguments).redirectErrorStream(true).start();
        Thread.ofPlatform().daemon().start(() -> process.inputReader().lines().forEach(printed::add));
    }

    /** Returns the lines printed so far. */
    List<String> printed() {
        return List.copyOf(printed);
    }

    void write(String file, String text) throws IOException {
        var path = classes.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
