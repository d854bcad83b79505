package dev.casty.runtime.operations.backup;

import dev.casty.Cancellable;
import dev.casty.codec.Packer;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.BackupPeers;
import dev.casty.runtime.storage.journal.Cutting;
import dev.casty.runtime.storage.journal.JournalCut;
import dev.casty.runtime.time.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Pauses and reads this node's journal for a backup. The requesting node may die at any time, so a pause ends by itself,
 * and so does a cut that is no longer read. Thread-safe.
 */
final class CutService {
    private static final Duration MAX_PAUSE = Duration.ofMillis(750);
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);

    /** A further cut replaces the least recently used one. */
    private static final int MAX_CUTS = 4;

    /** Small enough that a read barely delays the journal's writes, or the messages on the same connection. */
    private static final int CHUNK_BYTES = 256 << 10;

    private final @Nullable OpenJournal journal;
    private final Scheduler scheduler;
    private final Supplier<@Nullable BackupPeers> peers;
    private final SequencedMap<Long, OpenCut> cuts = new LinkedHashMap<>();
    private boolean isClosed;

    private record OpenCut(JournalCut cut, Cancellable timeout) {}

    CutService(@Nullable OpenJournal journal, Scheduler scheduler, Supplier<@Nullable BackupPeers> peers) {
        this.journal = journal;
        this.scheduler = scheduler;
        this.peers = peers;
    }

    /** Returns the longest pause, which must leave a node time to renew its lease. */
    long maxPauseNanos() {
        var cluster = peers.get();
        return Math.min(
                MAX_PAUSE.toNanos(),
                cluster == null ? Long.MAX_VALUE : cluster.lease().toNanos() / 4);
    }

    /** Answers an untrusted request, without blocking. */
    CompletableFuture<byte[]> answer(byte[] request) {
        try {
            return answer(CutRequest.parse(request));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private synchronized CompletableFuture<byte[]> answer(CutRequest request) {
        if (isClosed) {
            throw new IllegalStateException("its actor system is closed");
        }
        return switch (request.step()) {
            case PROBE ->
                reply(out -> {
                    out.packBoolean(journal != null);
                    out.packString(refusal());
                });
            case PAUSE ->
                pause(request.cut())
                        .thenCompose(segments -> reply(out -> {
                            out.packLong(segments.first());
                            out.packInt(segments.count());
                        }));
            case RESUME -> reply(out -> out.packBoolean(use(request.cut()).resume()));
            case READ -> use(request.cut()).read(request.segment(), request.offset(), chunkBytes());
            case RELEASE -> reply(out -> release(request.cut()));
        };
    }

    private static CompletableFuture<byte[]> reply(Consumer<Packer> writer) {
        return CompletableFuture.completedFuture(CutRequest.encode(writer));
    }

    private String refusal() {
        if (journal == null || Cutting.isSupportedBy(journal)) {
            return "";
        }
        return "has a " + journal.kind() + " journal, and only file journals can be backed up this way"
                + (journal.kind().equals("PostgreSQL") ? ". Back up the database instead, as with pg_basebackup" : "");
    }

    private CompletableFuture<JournalCut.Segments> pause(long id) {
        var cluster = peers.get();
        if (!(journal instanceof Cutting cutting && cutting.canCut())) {
            throw new IllegalStateException("it has no file journal");
        } else if (cluster != null && !cluster.isJournalCurrent()) {
            // Such a journal would count toward a quorum, although it lacks writes that it has acknowledged.
            throw new IllegalStateException("its journal is stale, or the founders have yet to confirm that it isn't");
        } else if (cuts.values().stream().anyMatch(each -> each.cut().isPausing())) {
            // Consecutive pauses would add up.
            throw new IllegalStateException("its journal is paused for another backup");
        }
        release(id);
        if (cuts.size() == MAX_CUTS) {
            release(cuts.firstEntry().getKey());
        }
        return keep(id, cutting.cut(maxPauseNanos())).segments();
    }

    private JournalCut keep(long id, JournalCut cut) {
        cuts.put(id, new OpenCut(cut, scheduler.schedule(IDLE_TIMEOUT.toNanos(), () -> release(id))));
        return cut;
    }

    private JournalCut use(long id) {
        var open = cuts.remove(id);
        if (open == null) {
            throw new IllegalStateException("it has restarted, or has given up on this backup");
        }
        open.timeout().cancel();
        return keep(id, open.cut());
    }

    private int chunkBytes() {
        var cluster = peers.get();
        return cluster == null
                ? CHUNK_BYTES
                : Math.min(CHUNK_BYTES, cluster.channel().maxBytes() / 2);
    }

    private synchronized void release(long id) {
        var open = cuts.remove(id);
        if (open != null) {
            open.timeout().cancel();
            open.cut().close();
        }
    }

    synchronized void close() {
        isClosed = true;
        List.copyOf(cuts.keySet()).forEach(this::release);
    }

    synchronized boolean isClosed() {
        return isClosed;
    }
}
