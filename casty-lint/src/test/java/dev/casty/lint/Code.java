package dev.casty.lint;

import static java.util.stream.Collectors.joining;

import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/**
 * Sources to compile with Casty's processor and this plugin on the processor path.
 *
 * @param files the text of each file
 */
record Code(List<String> files) {
    private static final Pattern TYPE = Pattern.compile(
            "^(?:(?:public|final|abstract|sealed) )*(?:class|interface|record|enum) (\\w+)", Pattern.MULTILINE);

    /** A warning, an error or a note from the plugin. Lines are counted from 1. */
    record CompilerMessage(String file, long line, String text) {}

    /** Compiles into a folder. Classes that are already there are on the class path. */
    List<CompilerMessage> compile(Path folder) throws IOException {
        return compile(folder, task -> {});
    }

    List<CompilerMessage> compile(Path folder, Consumer<JavacTask> setup) throws IOException {
        var paths = new ArrayList<Path>();
        for (var each : files) {
            var name = TYPE.matcher(each);
            name.find();
            paths.add(Files.writeString(folder.resolve(name.group(1) + ".java"), each));
        }
        var found = new DiagnosticCollector<JavaFileObject>();
        var javac = ToolProvider.getSystemJavaCompiler();
        try (var manager = javac.getStandardFileManager(found, Locale.ROOT, null)) {
            var path = System.getProperty("java.class.path");
            var classPath = path + File.pathSeparator + folder;
            var options = List.of(
                    "-cp",
                    classPath,
                    "-processorpath",
                    path,
                    "-proc:full",
                    "-Xmaxwarns",
                    "1000",
                    "-d",
                    folder.toString());
            var task = (JavacTask) javac.getTask(
                    new StringWriter(), manager, found, options, null, manager.getJavaFileObjectsFromPaths(paths));
            setup.accept(task);
            task.call();
        }
        return found.getDiagnostics().stream()
                .filter(each ->
                        each.getKind() != Diagnostic.Kind.NOTE || text(each).contains("casty-lint"))
                .map(each -> new CompilerMessage(file(each), each.getLineNumber(), text(each)))
                .toList();
    }

    private static String file(Diagnostic<? extends JavaFileObject> diagnostic) {
        var source = diagnostic.getSource();
        return source == null ? "" : Path.of(source.toUri()).getFileName().toString();
    }

    private static String text(Diagnostic<?> diagnostic) {
        return diagnostic
                .getMessage(Locale.ROOT)
                .lines()
                .map(String::stripTrailing)
                .collect(joining("\n"));
    }
}
