package dev.casty.runtime.storage.file.offline;

import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.file.JournalRecovery;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.segment.RecordFormat;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.journal.StoredStates;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Reads the states in a file journal without changing it. It holds the journal's lock, so no actor system can write
 * meanwhile, and it needs no more memory per key than a running system; see {@link KeyIndex}.
 */
public final class FileJournalStates implements StoredStates {
    private final Path directory;
    private final KeyIndex index;
    private final Map<Long, Segment> segments = new HashMap<>();
    private final Deque<Closeable> opened;

    private FileJournalStates(Path directory, JournalRecovery recovery, Deque<Closeable> opened) {
        this.directory = directory;
        this.opened = opened;
        index = recovery.index;
        recovery.segments.forEach(each -> segments.put(each.number(), each));
    }

    /**
     * Locks and reads the journal in {@code directory}.
     *
     * @throws JournalException if a system has the journal open, or if it is damaged
     */
    public static FileJournalStates open(Path directory) {
        var opened = new ArrayDeque<Closeable>();
        try {
            opened.push(new DiskStorage(directory).lockForReading("lock"));
            var storage = new ReadOnlyStorage(directory);
            var recovery = new JournalRecovery(storage, JournalInspection.readMark(storage));
            opened.push(recovery);
            recovery.run();
            return new FileJournalStates(directory, recovery, opened);
        } catch (IOException e) {
            close(opened);
            throw new JournalException("the journal " + directory + " can't be read: " + e.getMessage(), e);
        } catch (RuntimeException | Error e) {
            close(opened);
            throw e;
        }
    }

    @Override
    public void forEach(BiConsumer<String, Stored> state) {
        index.all().forEach(each -> {
            var entries = RecordFormat.readEntries(KeyIndex.entries(each), this::body);
            if (!entries.isEmpty()) {
                state.accept(each.key, new Stored(each.toWriterSequence(each.sequence), entries));
            }
        });
    }

    @Override
    public boolean anyKeyMatches(Predicate<String> key) {
        return index.all().anyMatch(each -> !each.isDeleted() && key.test(each.key));
    }

    @Override
    public Stored read(String key) {
        index.evict();
        return new Stored(index.sequence(key), RecordFormat.readEntries(index.entries(key), this::body));
    }

    private ByteBuffer body(RecordPosition position) {
        var segment = segments.get(position.segment());
        if (segment == null) {
            throw new AssertionError(position);
        }
        return segment.readBody(position.offset(), position.length());
    }

    @Override
    public String describe() {
        return directory.toString();
    }

    @Override
    public void close() {
        close(opened);
    }

    private static void close(Deque<Closeable> opened) {
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (IOException e) {
                // Nothing was written, so nothing is lost.
            }
        }
    }
}
