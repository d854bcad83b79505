package dev.casty.tests.editors;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Describes the modules of a workspace as Eclipse's import of a Maven project does, which would need a repository. */
final class EclipseProjects {
    private EclipseProjects() {}

    static void write(Workspace workspace) throws IOException {
        for (var module : workspace.modules) {
            Files.createDirectories(workspace.root.resolve(module).resolve(Workspace.GENERATED));
            workspace.write(module + "/.project", """
                <projectDescription>
                  <name>%s</name>
                  <buildSpec><buildCommand><name>org.eclipse.jdt.core.javabuilder</name></buildCommand></buildSpec>
                  <natures><nature>org.eclipse.jdt.core.javanature</nature></natures>
                </projectDescription>
                """.formatted(module));
            workspace.write(module + "/.classpath", classPath(workspace.dependenciesOf(module)));
            workspace.write(module + "/.factorypath", factoryPath());
            workspace.write(module + "/.settings/org.eclipse.jdt.apt.core.prefs", """
                org.eclipse.jdt.apt.aptEnabled=true
                org.eclipse.jdt.apt.genSrcDir=%s
                """.formatted(Workspace.GENERATED));
            workspace.write(module + "/.settings/org.eclipse.jdt.core.prefs", """
                org.eclipse.jdt.core.compiler.compliance=25
                org.eclipse.jdt.core.compiler.source=25
                org.eclipse.jdt.core.compiler.codegen.targetPlatform=25
                org.eclipse.jdt.core.compiler.processAnnotations=enabled
                """);
        }
    }

    private static String classPath(List<String> dependencies) {
        return "<classpath>"
                + entry("src", "src/main/java")
                + entry("src", Workspace.GENERATED)
                + entry("con", "org.eclipse.jdt.launching.JRE_CONTAINER")
                + entry("output", Workspace.CLASSES)
                + dependencies.stream().map(each -> entry("src", "/" + each)).collect(joining())
                + Tools.RUNTIME.stream().map(each -> entry("lib", each)).collect(joining())
                + "</classpath>";
    }

    private static String entry(String kind, Object path) {
        return "<classpathentry kind=\"%s\" path=\"%s\"/>".formatted(kind, path);
    }

    private static String factoryPath() {
        return Tools.PROCESSOR.stream()
                .map(
                        "<factorypathentry kind=\"EXTJAR\" id=\"%s\" enabled=\"true\" runInBatchMode=\"false\"/>"
                                ::formatted)
                .collect(joining("", "<factorypath>", "</factorypath>"));
    }
}
