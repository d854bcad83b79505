package dev.casty.processor.errors;

import static java.util.stream.Collectors.joining;

import dev.casty.processor.WrappedProcessor;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.annotation.processing.Processor;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.eclipse.jdt.internal.compiler.tool.EclipseCompiler;

/**
 * Compiles sample user code with the processor and collects the diagnostics.
 *
 * @param files the text of each file, with its package and imports
 * @param schema the text of {@code casty.schema}, if there is one
 */
record UserCode(List<String> files, Optional<String> schema) {
    private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();
    /** Shared by non-module compilations, because opening the JDK takes longer than compiling a class. */
    private static final StandardJavaFileManager FILES =
            JAVAC.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);

    private static final Pattern PACKAGE = Pattern.compile("^package ([\\w.]+);", Pattern.MULTILINE);
    private static final Pattern MODULE = Pattern.compile("^(module) \\w", Pattern.MULTILINE);
    private static final Pattern TYPE = Pattern.compile(
            "^(?:(?:public|final|abstract|sealed) )*(?:class|interface|record|enum) ([\\p{L}\\d_]+)",
            Pattern.MULTILINE);

    UserCode(List<String> files) {
        this(files, Optional.empty());
    }

    UserCode withSchema(String text) {
        return new UserCode(files, Optional.of(text));
    }

    /** Adds the class by which the processor recognizes {@code casty-cluster}. */
    UserCode withCluster() {
        var marker = "package dev.casty.cluster;\npublic interface ClusterScope {}";
        return new UserCode(Stream.concat(files.stream(), Stream.of(marker)).toList(), schema);
    }

    /** Compiles with javac and additional options such as {@code -Xlint:all}. */
    List<CompilerMessage> javac(Path folder, String... options) {
        return compile(JAVAC, each -> each, folder, options);
    }

    /** Compiles with ECJ. */
    List<CompilerMessage> ecj(Path folder) {
        return compile(new EclipseCompiler(), each -> each, folder, "--release", "25");
    }

    /** Compiles with javac, but hides the source files from the processors, as other compilers may. */
    List<CompilerMessage> withoutSources(Path folder) {
        return compile(JAVAC, WrappedProcessor::withoutSources, folder);
    }

    /** Compiles with javac, and then processes the class files, as Gradle does with unchanged classes. */
    List<CompilerMessage> againFromClassFiles(Path folder, String option) {
        javac(folder, option);
        var classes = folder.resolve("classes").toString();
        var classPath = classes + File.pathSeparator + System.getProperty("java.class.path");
        var names = files.stream()
                .map(text -> (first(PACKAGE, text) + "." + first(TYPE, text)).replaceFirst("^\\.", ""))
                .toList();
        var found = new DiagnosticCollector<JavaFileObject>();
        JAVAC.getTask(null, null, found, List.of("-proc:only", "-classpath", classPath, "-d", classes), names, null)
                .call();
        return messages(found);
    }

    /** An error or a warning. */
    record CompilerMessage(boolean isError, String message, String line) {
        private static final Pattern CODE = Pattern.compile("^\\[(CASTY-\\d{4})] ");

        /** Returns the Casty code at the start of the message; empty for the compiler's own diagnostics. */
        String code() {
            var matcher = CODE.matcher(message);
            return matcher.find() ? matcher.group(1) : "";
        }

        @Override
        public String toString() {
            return (isError ? "error: " : "warning: ") + message + "\n  at: " + line;
        }
    }

    private List<CompilerMessage> compile(
            JavaCompiler compiler, UnaryOperator<Processor> wrap, Path folder, String... options) {
        var found = new DiagnosticCollector<JavaFileObject>();
        var processors = ServiceLoader.load(Processor.class).stream()
                .filter(each -> each.type().getName().startsWith("dev.casty."))
                .map(ServiceLoader.Provider::get)
                .map(wrap)
                .toList();
        var manager = compiler == JAVAC && !isModule()
                ? FILES
                : compiler.getStandardFileManager(found, Locale.ROOT, StandardCharsets.UTF_8);
        try {
            var all = new ArrayList<>(List.of(
                    isModule() ? "--module-path" : "-classpath",
                    isModule() ? modulePath() : System.getProperty("java.class.path"),
                    "-d",
                    folder(folder, "classes").toString()));
            all.addAll(List.of("-s", folder(folder, "generated").toString()));
            all.addAll(List.of(options));
            if (schema.isPresent()) {
                all.add("-Acasty.schema=" + Files.writeString(folder.resolve("casty.schema"), schema.get()));
            }
            var sources = manager.getJavaFileObjectsFromPaths(write(folder(folder, "sources")));
            var task = compiler.getTask(new StringWriter(), manager, found, all, null, sources);
            task.setProcessors(processors);
            task.call();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return messages(found);
    }

    private static List<CompilerMessage> messages(DiagnosticCollector<JavaFileObject> found) {
        return found.getDiagnostics().stream()
                .filter(each -> each.getKind() != Diagnostic.Kind.NOTE)
                .map(UserCode::toMessage)
                .toList();
    }

    private boolean isModule() {
        return files.stream().anyMatch(text -> MODULE.matcher(text).find());
    }

    /** Returns Casty and its dependencies. */
    private static String modulePath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> Stream.of("casty-annotations", "casty-runtime", "jspecify", "netty-", "slf4j-api")
                        .anyMatch(entry::contains))
                .collect(joining(File.pathSeparator));
    }

    private static Path folder(Path parent, String name) throws IOException {
        return Files.createDirectories(parent.resolve(name));
    }

    private List<Path> write(Path folder) throws IOException {
        var paths = new ArrayList<Path>();
        for (var text : files) {
            var packageName = first(PACKAGE, text).replace('.', '/');
            var path = Files.createDirectories(folder.resolve(packageName)).resolve(fileName(text));
            paths.add(Files.writeString(path, text));
        }
        return paths;
    }

    private static String fileName(String text) {
        return MODULE.matcher(text).find() ? "module-info.java" : first(TYPE, text) + ".java";
    }

    private static String first(Pattern pattern, String text) {
        var matcher = pattern.matcher(text);
        return matcher.find() ? matcher.group(1) : "";
    }

    private static CompilerMessage toMessage(Diagnostic<? extends JavaFileObject> diagnostic) {
        return new CompilerMessage(
                diagnostic.getKind() == Diagnostic.Kind.ERROR, diagnostic.getMessage(Locale.ROOT), line(diagnostic));
    }

    private static String line(Diagnostic<? extends JavaFileObject> diagnostic) {
        if (diagnostic.getSource() == null || diagnostic.getLineNumber() < 1) {
            return "";
        }
        try {
            return Files.readString(Path.of(diagnostic.getSource().toUri()))
                    .lines()
                    .skip(diagnostic.getLineNumber() - 1)
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<CompilerMessage> errors(List<CompilerMessage> messages) {
        return messages.stream().filter(CompilerMessage::isError).toList();
    }

    /** Formats diagnostics for an assertion message. */
    static String format(List<CompilerMessage> messages) {
        return messages.stream().map(CompilerMessage::toString).collect(joining("\n\n"));
    }
}
