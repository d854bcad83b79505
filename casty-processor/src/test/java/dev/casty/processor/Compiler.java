package dev.casty.processor;

import dev.casty.depth.Depth;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import javax.annotation.processing.Processor;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.eclipse.jdt.internal.compiler.tool.EclipseCompiler;

/** Runs the processor in one of the two supported compilers. */
enum Compiler {
    JAVAC(List.of("-Xlint:all,-processing,-options", "-Werror", "-source", "25", "-proc:full")) {
        @Override
        JavaCompiler tool() {
            return ToolProvider.getSystemJavaCompiler();
        }
    },
    ECJ(List.of(
            "-25",
            "-warn:+unused,unchecked,raw,dep-ann,static-access,-warningToken,-unusedArgument",
            "-proceedOnError")) {
        @Override
        JavaCompiler tool() {
            return new EclipseCompiler();
        }
    };

    private static final List<String> LIBRARIES =
            List.of("casty-annotations", "casty-runtime", "jspecify", "netty-", "slf4j-api");

    private final List<String> options;
    /** Shared, because opening the JDK and the libraries takes longer than compiling a few classes. */
    private final StandardJavaFileManager files =
            tool().getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);

    Compiler(List<String> options) {
        this.options = options;
    }

    abstract JavaCompiler tool();

    /** Returns the compilers for this test depth. ECJ is slower, so a quick build uses it in only a few tests. */
    static List<Compiler> tried() {
        return Depth.hasSlowTests() ? List.of(values()) : List.of(JAVAC);
    }

    /** Returns the class path of user code: Casty and its dependencies. */
    static List<Path> libraries() {
        return List.of(System.getProperty("java.class.path").split(File.pathSeparator)).stream()
                .filter(entry -> LIBRARIES.stream().anyMatch(entry::contains))
                .map(Path::of)
                .toList();
    }

    /** Compiles these sources into {@code out} with the processor. */
    Compiled compile(List<Path> sources, Path out, List<Path> classPath) {
        return compile(sources, out, classPath, List.of(new CastyProcessor(), new IndexProcessor()), List.of());
    }

    /** Compiles with the given processors and additional options. */
    Compiled compile(
            List<Path> sources,
            Path out,
            List<Path> classPath,
            List<? extends Processor> processors,
            List<String> moreOptions) {
        var found = new DiagnosticCollector<JavaFileObject>();
        var all = new ArrayList<>(options);
        all.addAll(moreOptions);
        if (all.remove("--allow-warnings")) {
            all.remove("-Werror");
        }
        try {
            Files.createDirectories(out);
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(out));
            files.setLocationFromPaths(StandardLocation.SOURCE_OUTPUT, List.of(out));
            files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            boolean withModules = all.remove("--with-modules");
            files.setLocationFromPaths(StandardLocation.MODULE_PATH, withModules ? classPath : List.of());
            var output = new StringWriter();
            var task = tool().getTask(output, files, found, all, null, files.getJavaFileObjectsFromPaths(sources));
            task.setProcessors(processors);
            var crash = run(task, output);
            var diagnostics = found.getDiagnostics().stream()
                    .filter(each -> !isUnusedLambdaParameter(each))
                    .toList();
            return new Compiled(diagnostics, new TreeMap<>(), crash).withGenerated(out);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** ECJ has no option for this counterpart of {@code -unusedArgument}. */
    private static boolean isUnusedLambdaParameter(Diagnostic<?> diagnostic) {
        return diagnostic.getMessage(Locale.ROOT).startsWith("The value of the lambda parameter");
    }

    /** javac rethrows a processor's exception, whereas ECJ prints it. */
    private static String run(JavaCompiler.CompilationTask task, StringWriter output) {
        try {
            task.call();
        } catch (RuntimeException crash) {
            crash.printStackTrace(new PrintWriter(output, true));
        }
        return output.toString().contains("\tat ") ? output.toString() : "";
    }
}
