package dev.casty.tests.docs;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import javax.annotation.processing.Processor;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** The result of compiling sources with javac against the test class path. */
public record Compiled(boolean succeeded, String output, Path folder) {
    private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();
    /**
     * Shared by all {@link #withCasty} calls, because opening the JDK and libraries is slower than compiling a class.
     */
    private static final StandardJavaFileManager FILES = JAVAC.getStandardFileManager(null, Locale.ROOT, null);

    /**
     * Compiles as a user's build does, with processor discovery controlled by the options.
     *
     * @param sources the source texts, by file name
     * @param options javac options, such as {@code -proc:none}
     */
    public static Compiled of(Path folder, Map<String, String> sources, String... options) throws IOException {
        try (var files = JAVAC.getStandardFileManager(null, Locale.ROOT, null)) {
            return compile(files, List.of(), folder, sources, options);
        }
    }

    /**
     * Compiles with Casty's processor, which is loaded only once and therefore much faster than {@link #of}.
     *
     * @param sources the source texts, by file name
     * @param options javac options; these must not set a path, because it would persist into later compilations
     */
    public static Compiled withCasty(Path folder, Map<String, String> sources, String... options) {
        var processors = ServiceLoader.load(Processor.class).stream()
                .filter(each -> each.type().getName().startsWith("dev.casty."))
                .map(ServiceLoader.Provider::get)
                .toList();
        return compile(FILES, processors, folder, sources, options);
    }

    private static Compiled compile(
            JavaFileManager files,
            List<Processor> processors,
            Path folder,
            Map<String, String> sources,
            String... options) {
        var arguments = new ArrayList<>(List.of("-cp", System.getProperty("java.class.path"), "-d", folder.toString()));
        arguments.addAll(List.of(options));
        var units = sources.entrySet().stream()
                .map(each -> new Text(each.getKey(), each.getValue()))
                .toList();
        var output = new StringWriter();
        var task = JAVAC.getTask(output, files, null, arguments, null, units);
        if (!processors.isEmpty()) {
            task.setProcessors(processors);
        }
        boolean succeeded = task.call();
        return new Compiled(succeeded, output.toString().replace("\r\n", "\n"), folder);
    }

    /** Returns the lines of a generated source file. */
    List<String> generated(String name) throws IOException {
        try (var files = Files.walk(folder)) {
            var file = files.filter(each -> each.getFileName().toString().equals(name + ".java"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(name + ".java was not generated: " + output));
            return Files.readAllLines(file);
        }
    }

    private static final class Text extends SimpleJavaFileObject {
        private final String name;
        private final String text;

        Text(String name, String text) {
            super(URI.create("string:///" + name), JavaFileObject.Kind.SOURCE);
            this.name = name;
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }

        /** Returns the name that javac prints in diagnostics. */
        @Override
        public String getName() {
            return name;
        }
    }
}
