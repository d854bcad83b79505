package dev.casty.tests.editors;

import com.google.gson.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.jsonrpc.services.JsonNotification;

/** Receives the notifications of Eclipse's language server. */
public final class EditorClient {
    final CompletableFuture<Void> ready = new CompletableFuture<>();

    /** The messages of the current errors, by file. */
    final Map<Path, List<String>> errors = new ConcurrentHashMap<>();

    private final Map<Path, CompletableFuture<Void>> awaited = new ConcurrentHashMap<>();

    CompletableFuture<Void> nextDiagnosticsFor(Path file) {
        return awaited.compute(file, (_, earlier) -> new CompletableFuture<>());
    }

    @JsonNotification("textDocument/publishDiagnostics")
    public void publishDiagnostics(PublishDiagnosticsParams file) {
        var path = Path.of(URI.create(file.getUri()));
        errors.put(
                path,
                file.getDiagnostics().stream()
                        .filter(each -> each.getSeverity() == DiagnosticSeverity.Error)
                        .map(each -> each.getMessage().getLeft())
                        .toList());
        awaited.getOrDefault(path, new CompletableFuture<>()).complete(null);
    }

    @JsonNotification("language/status")
    public void status(JsonObject status) {
        if (status.get("type").getAsString().equals("ServiceReady")) {
            ready.complete(null);
        }
    }

    @JsonNotification("language/eventNotification")
    public void event(JsonObject event) {}

    @JsonNotification("window/logMessage")
    public void log(JsonObject message) {}
}
