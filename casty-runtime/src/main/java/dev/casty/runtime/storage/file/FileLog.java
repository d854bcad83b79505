package dev.casty.runtime.storage.file;

import dev.casty.inspect.JournalSummary;
import dev.casty.journal.Draft;
import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.KeyPage;
import dev.casty.journal.Obstacle;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import dev.casty.runtime.storage.journal.Cutting;
import dev.casty.runtime.storage.journal.JournalCut;
import dev.casty.runtime.storage.journal.Scrubbing;
import dev.casty.runtime.time.Threads;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.JournalWrite;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * An open {@link dev.casty.journal.FileJournal}: queues requests from any thread and executes them on one thread at a
 * time, in order. All queued entries share one sync (group commit), so batches grow as the disk gets slower.
 *
 * <p>Writes are performed by the journal thread, or by a caller that is waiting for a receipt and
 * {@linkplain #help drains the queue itself}. Reads run only on the journal thread and see all earlier appends. A
 * restart may queue hundreds of thousands of reads, so they run a few at a time and new appends overtake them.
 */
public final class FileLog implements CommitJournal, Scrubbing, Cutting {
    /** A caller {@linkplain #help drains the queue} only while writes are faster than this, because they delay it. */
    private static final long FAST_WRITE_NANOS = 5_000_000;

    /** The most reads between two writes. At about 10 us each, they take as long as one write. */
    private static final int MAX_READS_PER_WRITE = 16;

    private static final int MAX_CALLER_BATCHES = 2;
    /** More stack frames than a write needs. */
    private static final int FRAMES_NEEDED = 512;

    private final LogWriter writer;
    private final FileJournalHealth health;
    /** Whether a probe for free disk space is queued. */
    private final AtomicBoolean isProbeQueued = new AtomicBoolean();

    private final Closeable lockFile;
    private final Thread thread;

    private final WriteQueue queue = new WriteQueue();
    /** Pending reads, in order. Only the journal thread runs them; a draining caller checks whether there are any. */
    private final Deque<Query> queries = new ArrayDeque<>();
    /** Whether the last write was fast. Accessed only by the thread that is writing. */
    private boolean wasLastWriteFast = true;

    /** A queued request. */
    sealed interface Task {}

    private sealed interface AppendTask extends Task {
        Receipt receipt();
    }

    private record EntryTask(LogWriter.Append entry, Receipt receipt) implements AppendTask {}

    /** A change that is finished just before it is written. */
    private record DraftTask(String key, long sequence, Draft receipt) implements AppendTask {}

    /** Several entries that are written together or not at all. */
    private record GroupTask(List<LogWriter.Append> entries, Receipt receipt) implements AppendTask {}

    /** A request that only the journal thread executes. An urgent one overtakes the pending reads. */
    private record Query(Runnable action, boolean isUrgent) implements Task {
        Query(Runnable action) {
            this(action, false);
        }
    }

    private FileLog(LogWriter writer, FileJournalHealth health, Closeable lockFile) {
        this.writer = writer;
        this.health = health;
        this.lockFile = lockFile;
        thread = Thread.ofPlatform().name("casty-journal").daemon().unstarted(this::run);
    }

    /** Opens and recovers the journal in {@code storage}. If that fails, all files are closed again. */
    public static FileLog open(Storage storage, int segmentBytes) {
        return open(storage, segmentBytes, new KeyIndex());
    }

    /** Opens the journal using the given index, which must be empty. */
    static FileLog open(Storage storage, int segmentBytes, KeyIndex index) {
        var opened = new ArrayDeque<Closeable>();
        try {
            return open(storage, segmentBytes, index, opened);
        } catch (IOException e) {
            close(opened, e);
            throw new JournalException(
                    "the journal " + storage.describe("") + " can't be opened: " + e.getMessage(), e);
        } catch (RuntimeException | Error e) {
            close(opened, e);
            throw e;
        }
    }

    private static FileLog open(Storage storage, int segmentBytes, KeyIndex index, Deque<Closeable> opened)
            throws IOException {
        var lockFile = storage.lock("lock");
        opened.push(lockFile);
        var mark = new SyncMark(storage);
        opened.push(mark);
        var recovery = new JournalRecovery(storage, mark.read(), index);
        opened.push(recovery);
        recovery.run();
        if (mark.wasMissing() && recovery.sealed) {
            warnIfEndIsMissing(storage, recovery);
        }
        var health = new FileJournalHealth();
        var log = new FileLog(new LogWriter(storage, segmentBytes, mark, recovery, health), health, lockFile);
        log.thread.start();
        return log;
    }

    /**
     * Only the sync mark proves that the last segment is missing, because a crash can also leave a journal whose
     * segments are all sealed. A crash doesn't remove the mark, however.
     */
    private static void warnIfEndIsMissing(Storage storage, JournalRecovery recovery) throws IOException {
        if (!recovery.segments.isEmpty() || storage.list().contains(SpareSegment.NAME)) {
            long next = recovery.segments.isEmpty()
                    ? 1
                    : recovery.segments.getLast().number() + 1;
            LoggerFactory.getLogger(FileLog.class)
                    .warn(
                            "{} is missing, and so is probably {}, with the newest changes. Actors continue from older"
                                    + " states. To recover those changes, stop the system and restore the whole directory",
                            storage.describe(SyncMark.NAME),
                            storage.describe(Segment.name(next)));
        }
    }

    /** Closes the resources in reverse order of opening, so that the lock is released last. */
    private static void close(Deque<Closeable> opened, Throwable failure) {
        for (var each : opened) {
            try {
                each.close();
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
        }
    }

    @Override
    public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        var append = toAppend(key, sequence, kind, payload, receipt);
        submit(new EntryTask(append, receipt), append.bytes(), receipt);
    }

    @Override
    public void append(String key, long sequence, Draft change) {
        submit(new DraftTask(key, sequence, change), change.maxBytes(), change);
    }

    @Override
    public void commit(Commit commit) {
        var receipt = commit.receipt();
        if (commit.entries().size() == 1) {
            commit.appendTo(this);
            return;
        }
        var entries = commit.entries().stream()
                .map(each -> toAppend(
                        each.key(), each.sequence(), each.kind(), each.content().finish(), receipt))
                .toList();
        long bytes = entries.stream().mapToLong(LogWriter.Append::bytes).sum();
        submit(new GroupTask(entries, receipt), bytes, receipt);
    }

    private void submit(Task task, long bytes, Receipt receipt) {
        if (!queue.submit(task, bytes)) {
            receipt.failed(closed());
        }
    }

    private static LogWriter.Append toAppend(
            String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        return new LogWriter.Append(key, key.getBytes(StandardCharsets.UTF_8), sequence, kind, payload, receipt);
    }

    @Override
    public CompletableFuture<Stored> readAsync(String key) {
        return submitQuery(() -> writer.read(key));
    }

    <T> CompletableFuture<T> submitQuery(Supplier<T> reading) {
        var result = new CompletableFuture<T>();
        if (!queue.submit(new Query(() -> complete(result, reading)), 0)) {
            result.completeExceptionally(closed());
        }
        return result;
    }

    @Override
    public Set<String> keys() {
        var result = new CompletableFuture<Set<String>>();
        if (!queue.submit(new Query(() -> complete(result, writer::keys)), 0)) {
            throw closed();
        }
        return result.join();
    }

    @Override
    public CompletableFuture<KeyPage> listKeys(String prefix, String cursor, int limit) {
        return submitQuery(() -> writer.listKeys(prefix, cursor, limit));
    }

    @Override
    public CompletableFuture<Long> countStates() {
        return describe().thenApply(JournalSummary::states);
    }

    /** Returns a summary for inspection. The future completes on the journal thread. */
    public CompletableFuture<JournalSummary> describe() {
        return submitQuery(writer::describe);
    }

    @Override
    public String kind() {
        return "file";
    }

    @Override
    public CompletableFuture<?> scrub() {
        return submitQuery(() -> List.of(writer.scrub())).thenCompose(List::getFirst);
    }

    @Override
    public JournalCut cut(long maxPauseNanos) {
        var cut = new FileCut(this, writer);
        if (!queue.submit(new Query(() -> cut.pause(maxPauseNanos), true), 0)) {
            cut.fail(closed());
        }
        return cut;
    }

    @Override
    public boolean wakesActors() {
        return true;
    }

    @Override
    public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
        return submitQuery(() -> writer.due(nowMillis, againMillis, max));
    }

    @Override
    public Optional<Obstacle> obstacle() {
        var worst = health.worst();
        if (worst.isPresent() && !worst.get().lasting() && isProbeQueued.compareAndSet(false, true)) {
            queue.submit(new Query(this::probeFreeSpace), 0);
        }
        return worst;
    }

    private void probeFreeSpace() {
        isProbeQueued.set(false);
        writer.probeFreeSpace();
    }

    @Override
    public void onWrite(Consumer<JournalWrite> listener) {
        writer.metrics().listener(listener);
    }

    @Override
    public List<Figure> figures() {
        return writer.metrics().figures();
    }

    private static JournalException closed() {
        return new JournalException("the journal is closed");
    }

    /** Always returns false, because a disk write takes too long to be worth spinning for. */
    @Override
    public boolean help(BooleanSupplier done) {
        // A virtual thread would pin its carrier during the write.
        if (!Thread.currentThread().isVirtual() && !queue.isContended() && hasStackSpace() && queue.tryBeginDrain()) {
            try {
                writeUntil(done);
            } finally {
                queue.endDrain(hasIdleWork());
            }
        }
        return false;
    }

    private void writeUntil(BooleanSupplier done) {
        // The first batch may hold only other threads' entries, and the second the caller's.
        for (int i = 0; i < MAX_CALLER_BATCHES && wasLastWriteFast; i++) {
            var batch = queue.poll(done);
            if (batch.isEmpty()) {
                return;
            }
            write(batch);
        }
    }

    /** Probes the stack. An overflow here is harmless, but during a write it would fail the journal. */
    private static boolean hasStackSpace() {
        try {
            return recurse(FRAMES_NEEDED) == 0;
        } catch (StackOverflowError _) {
            return false;
        }
    }

    private static int recurse(int frames) {
        return frames == 0 ? 0 : recurse(frames - 1);
    }

    @Override
    public void close() {
        queue.close();
        Threads.join(thread);
    }

    // ---- The journal thread

    private void run() {
        for (var batch = next(); !batch.isEmpty(); batch = next()) {
            write(batch);
            runSomeQueries();
            guarded(writer::keepUp);
        }
        while (!queries.isEmpty()) {
            runSomeQueries();
        }
        guarded(writer::close);
        try {
            lockFile.close();
        } catch (IOException _) {
            // The lock is released when the process exits.
        }
    }

    /** Waits for the next tasks. Returns an empty list once the journal is closed and drained. */
    private List<Task> next() {
        return queue.await(this::hasIdleWork, this::doIdleWork);
    }

    /** Returns whether there are reads or maintenance to run while no write is queued. */
    private boolean hasIdleWork() {
        return !queries.isEmpty() || writer.needsMaintenance();
    }

    private void doIdleWork() {
        if (queries.isEmpty()) {
            guarded(writer::maintain);
        } else {
            runSomeQueries();
        }
    }

    private void runSomeQueries() {
        for (int i = 0; i < MAX_READS_PER_WRITE && !queries.isEmpty(); i++) {
            queries.remove().action().run();
        }
    }

    // ---- The writing thread: the journal thread or a draining caller, never both at once

    private void write(List<Task> batch) {
        long startNanos = System.nanoTime();
        boolean writes = false;
        health.writeStarted(startNanos);
        for (var task : batch) {
            if (task instanceof Query query && query.isUrgent()) {
                queries.addFirst(query);
            } else if (task instanceof Query query) {
                queries.add(query);
            } else {
                append((AppendTask) task);
                writes = true;
            }
        }
        if (writes) {
            guarded(writer::flush);
            wasLastWriteFast = System.nanoTime() - startNanos < FAST_WRITE_NANOS;
        }
        health.writeEnded();
    }

    /**
     * Runs a step, and fails the journal on a bug or an {@link OutOfMemoryError}, so that no caller waits forever and
     * no uncertain write is acknowledged.
     */
    private void guarded(Runnable step) {
        health.writeStarted(System.nanoTime());
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            writer.fail(e);
        }
        health.writeEnded();
    }

    private void append(AppendTask task) {
        try {
            switch (task) {
                case EntryTask single -> writer.append(single.entry());
                case DraftTask(var key, var sequence, var draft) ->
                    writer.append(toAppend(key, sequence, Entry.Kind.CHANGE, draft.finish(), draft));
                case GroupTask group -> writer.appendTogether(group.entries(), group.receipt());
            }
        } catch (RuntimeException | Error e) {
            task.receipt().failed(writer.fail(e));
        }
    }

    private static <T> void complete(CompletableFuture<T> result, Supplier<T> reading) {
        try {
            result.complete(reading.get());
        } catch (RuntimeException | Error e) {
            // Catch errors too, or the caller would wait forever.
            result.completeExceptionally(
                    e instanceof JournalException ? e : new JournalException("the journal can't be read: " + e, e));
        }
    }
}
