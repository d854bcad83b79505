package dev.casty.runtime.storage.file.offline;

import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.file.JournalRecovery;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.segment.RecordFormat;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import dev.casty.runtime.storage.journal.StoredStates;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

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
        return open(directory, null, opened -> {
            opened.push(new DiskStorage(directory).lockForReading("lock"));
            return JournalInspection.readMark(new ReadOnlyStorage(directory));
        });
    }

    /**
     * Reads the copy of a {@link dev.casty.runtime.storage.journal.JournalCut}, which has neither a lock nor a torn tail.
     *
     * @param keys selects the states that can be read, or null for all
     * @throws JournalException if any record is damaged
     */
    public static FileJournalStates openCut(Path directory, @Nullable Predicate<String> keys) {
        return open(directory, keys, opened -> {
            var last = new DiskStorage(directory)
                    .list().stream().filter(Segment::isSegment).max(Comparator.naturalOrder());
            return last.isEmpty()
                    ? SyncMark.Position.NONE
                    : new SyncMark.Position(
                            Segment.number(last.get()),
                            (int) Files.size(directory.resolve(last.get())) - RecordFormat.CONTROL_BYTES);
        });
    }

    private interface Preparation {
        /** Takes any lock, and returns the position up to which the journal must be intact. */
        SyncMark.Position run(Deque<Closeable> opened) throws IOException;
    }

    private static FileJournalStates open(Path directory, @Nullable Predicate<String> keys, Preparation preparation) {
        var opened = new ArrayDeque<Closeable>();
        try {
            var recovery = new JournalRecovery(new ReadOnlyStorage(directory), preparation.run(opened));
            opened.push(recovery);
            recovery.run(keys);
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
            } catch (IOException _) {
                // Nothing was written, so nothing is lost.
            }
        }
    }
}
