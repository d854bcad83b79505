package dev.casty.tests.editors;

import static java.util.concurrent.TimeUnit.MINUTES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.DidChangeWatchedFilesParams;
import org.eclipse.lsp4j.FileChangeType;
import org.eclipse.lsp4j.FileEvent;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializedParams;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.jsonrpc.services.JsonRequest;
import org.eclipse.lsp4j.services.LanguageServer;

/** Drives Eclipse's language server as VS Code does: it reports the changed files, and starts an incremental build. */
final class Editor implements IncrementalBuild, AutoCloseable {
    private static final long TIMEOUT_MINUTES = 4;
    private static final Map<String, Boolean> OFF = Map.of("enabled", false);

    private final Workspace workspace;
    private final EditorClient client = new EditorClient();
    private final Process process;
    private final JavaServer server;

    /** The modification times of the files that the server has been told about. */
    private Map<Path, FileTime> reported;

    /** The protocol with the extension that builds the workspace. */
    public interface JavaServer extends LanguageServer {
        @JsonRequest(value = "java/buildWorkspace", useSegment = false)
        CompletableFuture<Object> buildWorkspace(boolean isFull);
    }

    /** Opens a workspace. The server keeps its own files in {@code data}. */
    @SuppressWarnings("deprecation") // the server finds its projects through the root
    Editor(Workspace workspace, Path data) throws Exception {
        this.workspace = workspace;
        EclipseProjects.write(workspace);
        reported = sources();
        process = start(Files.createDirectories(data));
        try {
            var launcher = Launcher.createLauncher(
                    client, JavaServer.class, process.getInputStream(), process.getOutputStream());
            var _ = launcher.startListening();
            server = launcher.getRemoteProxy();
            var settings = Map.of("autobuild", OFF, "import", Map.of("gradle", OFF, "maven", OFF));
            var parameters = new InitializeParams();
            parameters.setRootUri(workspace.root.toUri().toString());
            parameters.setCapabilities(new ClientCapabilities());
            parameters.setInitializationOptions(Map.of("settings", Map.of("java", settings)));
            server.initialize(parameters).get(TIMEOUT_MINUTES, MINUTES);
            server.initialized(new InitializedParams());
            client.ready.get(TIMEOUT_MINUTES, MINUTES);
        } catch (Exception e) {
            close();
            throw e;
        }
    }

    private static Process start(Path data) throws IOException {
        var prefix = Tools.program("jdtls").getParent().getParent();
        var home = Files.exists(prefix.resolve("plugins")) ? prefix : prefix.resolve("libexec/jdtls");
        var launcher = Workspace.filesIn(home.resolve("plugins")).stream()
                .filter(each -> each.getFileName().toString().startsWith("org.eclipse.equinox.launcher_"))
                .findFirst()
                .orElseThrow();
        var platform = System.getProperty("os.name").startsWith("Mac") ? "config_mac" : "config_linux";
        // No other name resolves, so the server can't look for Gradle's releases online.
        var hosts = Files.writeString(data.resolve("hosts"), "127.0.0.1 localhost\n");
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx768m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + hosts,
                        "-Declipse.application=org.eclipse.jdt.ls.core.id1",
                        "-Declipse.product=org.eclipse.jdt.ls.core.product",
                        "-Dosgi.bundles.defaultStartLevel=4",
                        "-Dosgi.configuration.cascaded=true",
                        "-Dosgi.sharedConfiguration.area=" + home.resolve(platform),
                        "--add-modules=ALL-SYSTEM",
                        "--add-opens=java.base/java.util=ALL-UNNAMED",
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "-jar",
                        launcher.toString(),
                        "-configuration",
                        data.resolve("configuration").toString(),
                        "-data",
                        data.resolve("workspace").toString())
                .redirectError(data.resolve("errors.txt").toFile())
                .start();
    }

    @Override
    public Map<String, Outcome> build() throws Exception {
        reportChanges();
        server.buildWorkspace(false).get(TIMEOUT_MINUTES, MINUTES);
        reported = sources();
        var outcomes = new HashMap<String, Outcome>();
        for (var module : workspace.modules) {
            var folder = workspace.root.resolve(module);
            var errors = new ArrayList<String>();
            client.errors.forEach((file, messages) -> {
                if (file.startsWith(folder) && Files.exists(file)) {
                    messages.forEach(each -> errors.add(file.getFileName() + ": " + each));
                }
            });
            outcomes.put(
                    module,
                    new Outcome(errors, folder.resolve(Workspace.GENERATED), folder.resolve(Workspace.CLASSES)));
        }
        return outcomes;
    }

    /**
     * The server applies the events in order, but on another thread. It clears the diagnostics of a deleted file, so one
     * more deletion shows when it is done.
     */
    private void reportChanges() throws Exception {
        var events = new ArrayList<FileEvent>();
        var current = sources();
        reported.keySet().stream()
                .filter(each -> !current.containsKey(each))
                .forEach(each -> events.add(event(each, FileChangeType.Deleted)));
        current.forEach((file, time) -> {
            if (!time.equals(reported.get(file))) {
                events.add(event(file, reported.containsKey(file) ? FileChangeType.Changed : FileChangeType.Created));
            }
        });
        var last = workspace.root.resolve("last-event.txt");
        var applied = client.nextDiagnosticsFor(last);
        events.add(event(last, FileChangeType.Deleted));
        server.getWorkspaceService().didChangeWatchedFiles(new DidChangeWatchedFilesParams(events));
        applied.get(TIMEOUT_MINUTES, MINUTES);
    }

    private static FileEvent event(Path file, FileChangeType type) {
        return new FileEvent(file.toUri().toString(), type);
    }

    /** VS Code watches all Java files, including the generated ones that Maven writes. */
    private Map<Path, FileTime> sources() throws IOException {
        var times = new HashMap<Path, FileTime>();
        for (var each : Workspace.filesIn(workspace.root)) {
            if (each.toString().endsWith(".java")) {
                times.put(each, Files.getLastModifiedTime(each));
            }
        }
        return times;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
