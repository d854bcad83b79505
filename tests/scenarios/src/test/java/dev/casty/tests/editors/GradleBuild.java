package dev.casty.tests.editors;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** Builds a workspace with Gradle's incremental compilation and its build cache, offline and with a daemon of its own. */
final class GradleBuild implements IncrementalBuild, AutoCloseable {
    private static final Pattern DAEMON_LOG = Pattern.compile("daemon-(\\d+)\\.out\\.log");

    private final Workspace workspace;
    private final Path gradle;
    private final Path home;

    /** How often Gradle has compiled only some classes of a module. */
    int incrementalCompilations;

    GradleBuild(Workspace workspace, Path home) throws IOException {
        this.workspace = workspace;
        this.home = home;
        gradle = Tools.program("gradle");
        workspace.write("settings.gradle", "include " + quoted(workspace.modules));
        workspace.write("gradle.properties", """
            org.gradle.caching=true
            org.gradle.daemon.idletimeout=120000
            org.gradle.jvmargs=-Xmx768m -XX:+UseSerialGC -XX:TieredStopAtLevel=1
            org.gradle.vfs.watch=false
            """);
        for (var module : workspace.modules) {
            var projects = workspace.dependenciesOf(module).stream().map("implementation project(':%s')"::formatted);
            workspace.write(module + "/build.gradle", """
                plugins { id 'java-library' }
                dependencies {
                    implementation files(%s)
                    annotationProcessor files(%s)
                    %s
                }
                """.formatted(
                            quoted(Tools.RUNTIME), quoted(Tools.PROCESSOR), projects.collect(joining("\n"))));
        }
    }

    private static String quoted(List<?> values) {
        return values.stream().map("'%s'"::formatted).collect(joining(", "));
    }

    @Override
    public Map<String, Outcome> build() throws Exception {
        var run = gradle("--offline", "--info", "compileJava");
        if (!run.succeeded() && !run.output().contains("Compilation failed")) {
            throw new IllegalStateException(run.output());
        }
        var lines = run.output().lines().toList();
        incrementalCompilations += (int) lines.stream()
                .filter(each -> each.startsWith("Incremental compilation of"))
                .count();
        var outcomes = new HashMap<String, Outcome>();
        for (var module : workspace.modules) {
            boolean hasFailed = lines.contains("> Task :" + module + ":compileJava FAILED");
            var errors = lines.stream().filter(each -> hasFailed && each.contains("error: "));
            var build = workspace.root.resolve(module + "/build");
            outcomes.put(
                    module,
                    new Outcome(
                            errors.distinct().toList(),
                            build.resolve("generated/sources/annotationProcessor/java/main"),
                            build.resolve("classes/java/main")));
        }
        return outcomes;
    }

    private Tools.Run gradle(String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(gradle.toString(), "--gradle-user-home", home.toString()));
        command.addAll(List.of(arguments));
        return Tools.run(workspace.root, command.toArray(String[]::new));
    }

    /** Waits until the daemon has exited, because it writes to its home folder after {@code --stop} has returned. */
    @Override
    public void close() throws IOException {
        var daemons = Workspace.filesIn(home.resolve("daemon")).stream()
                .map(each -> DAEMON_LOG.matcher(each.getFileName().toString()))
                .filter(Matcher::matches)
                .flatMap(each -> ProcessHandle.of(Long.parseLong(each.group(1))).stream())
                .toList();
        try {
            gradle("--stop");
        } catch (InterruptedException _) { // the daemon then ends when it has been idle
            Thread.currentThread().interrupt();
            return;
        }
        // A process whose parent has ended may never be reaped, but it loses its command when it exits.
        Awaitility.await("the exit of Gradle's daemon")
                .atMost(Duration.ofMinutes(2))
                .until(() ->
                        daemons.stream().allMatch(each -> each.info().command().isEmpty()));
    }
}
