package dev.casty.tests.editors;

import static java.util.stream.Collectors.joining;

import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.Scratch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/** The oracle: javac compiles each module of a workspace into an empty folder. */
final class CleanBuild {
    private CleanBuild() {}

    /** Returns the outcomes by module. A build ends with the first module that has an error. */
    static Map<String, Outcome> of(Workspace workspace, Path output) throws IOException {
        Scratch.delete(Files.createDirectories(output));
        var outcomes = new LinkedHashMap<String, Outcome>();
        var classPath = new ArrayList<>(Tools.RUNTIME);
        for (var module : workspace.modules) {
            var sources = Workspace.filesIn(workspace.root.resolve(module + "/src/main/java"));
            var outcome = compile(sources, classPath, output.resolve(module));
            outcomes.put(module, outcome);
            if (!outcome.errors().isEmpty()) {
                break;
            }
            classPath.add(outcome.classes());
        }
        return outcomes;
    }

    private static Outcome compile(List<Path> sources, List<Path> classPath, Path output) throws IOException {
        var classes = Files.createDirectories(output.resolve("classes"));
        var generated = Files.createDirectories(output.resolve("generated"));
        var options = List.of(
                "-g",
                "--limit-modules=java.compiler",
                "-d",
                classes.toString(),
                "-s",
                generated.toString(),
                "-cp",
                classPath.stream().map(Path::toString).collect(joining(File.pathSeparator)));
        var javac = ToolProvider.getSystemJavaCompiler();
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        try (var files = javac.getStandardFileManager(null, Locale.ROOT, null)) {
            if (!sources.isEmpty()) {
                var task = javac.getTask(
                        null, files, diagnostics, options, null, files.getJavaFileObjectsFromPaths(sources));
                task.setProcessors(Compiled.castyProcessors());
                task.call();
            }
        }
        var errors = diagnostics.getDiagnostics().stream()
                .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                .map(each -> each.getMessage(Locale.ROOT))
                .toList();
        return new Outcome(errors, generated, classes);
    }
}
