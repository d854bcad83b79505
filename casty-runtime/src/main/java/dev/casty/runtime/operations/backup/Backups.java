package dev.casty.runtime.operations.backup;

import dev.casty.backup.BackupResult;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.BackupPeers;
import dev.casty.runtime.actor.host.Platform;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Starts the backups of one system, and answers the requests of other nodes' backups. Thread-safe. */
public final class Backups {
    private final String node;
    private final Platform platform;
    private final Executor blocking;
    private final CutService service;
    private volatile @Nullable BackupPeers peers;

    public Backups(String node, @Nullable OpenJournal journal, Platform platform) {
        this.node = node;
        this.platform = platform;
        // Busy actors could keep a virtual thread from running while all journals wait for it.
        blocking = platform.isProduction()
                ? task -> Thread.ofPlatform().name("casty-backup").daemon().start(task)
                : platform.callbacks();
        service = new CutService(journal, platform.scheduler(), () -> peers);
    }

    public void setPeers(BackupPeers cluster) {
        peers = cluster;
    }

    public CompletableFuture<BackupResult> start(Path directory) {
        var result = new CompletableFuture<BackupResult>();
        var cluster = peers;
        var client = new CutClient(node, service, cluster, platform, result::isDone);
        blocking.execute(() -> {
            try {
                result.complete(new BackupRun(client, cluster, platform).run(directory));
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** The future may complete on the journal's thread. */
    public CompletableFuture<byte[]> answer(byte[] request) {
        return service.answer(request);
    }

    public void close() {
        service.close();
    }
}
