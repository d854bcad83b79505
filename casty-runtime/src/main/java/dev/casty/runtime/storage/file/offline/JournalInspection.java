package dev.casty.runtime.storage.file.offline;

import dev.casty.runtime.storage.file.disk.StorageFile;
import dev.casty.runtime.storage.file.offline.JournalReport.EntryReport;
import dev.casty.runtime.storage.file.offline.JournalReport.RecordLocation;
import dev.casty.runtime.storage.file.segment.RecordFormat;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A read-only, lock-free view of a file journal for diagnostics. The journal may be damaged or in use. If it is in use,
 * the view shows its contents at some moment, and a half-written entry looks like a torn tail. The files stay open
 * until the view is closed, so entries remain readable even if compaction deletes their segments.
 */
public final class JournalInspection implements Closeable {
    /** The most attempts to read a journal that keeps changing. The last result is accepted as it is. */
    private static final int MAX_ATTEMPTS = 10;

    private final Map<Long, StorageFile> files;
    private final JournalReport report;

    private JournalInspection(Map<Long, StorageFile> files, JournalReport report) {
        this.files = files;
        this.report = report;
    }

    /** Returns whether a directory contains a segment or a sync mark. */
    public static boolean isJournal(Path directory) throws IOException {
        return new ReadOnlyStorage(directory)
                .list().stream().anyMatch(each -> Segment.isSegment(each) || each.equals(SyncMark.NAME));
    }

    /**
     * Reads a whole journal. If a file vanishes, or two attempts report different damage, a system is writing
     * concurrently and the read is retried.
     *
     * @param progress receives the number of segments that have been read, and their total
     */
    public static JournalInspection of(Path directory, BiConsumer<Integer, Integer> progress) throws IOException {
        var storage = new ReadOnlyStorage(directory);
        @Nullable String previousError = null;
        for (int attempt = 1; ; attempt++) {
            try {
                var inspection = readOnce(storage, progress);
                var recoveryError = inspection.report.recoveryError();
                if (recoveryError == null || recoveryError.equals(previousError) || attempt == MAX_ATTEMPTS) {
                    return inspection;
                }
                previousError = recoveryError;
                inspection.close();
            } catch (NoSuchFileException e) {
                if (attempt == MAX_ATTEMPTS || !Files.isDirectory(directory)) {
                    throw e;
                }
            }
        }
    }

    /** Reads the sync mark before the segments, so that everything it covers is already in them. */
    private static JournalInspection readOnce(ReadOnlyStorage storage, BiConsumer<Integer, Integer> progress)
            throws IOException {
        var place = readMark(storage);
        var recoveryError = JournalAnalyzer.recoveryError(storage, place);
        var files = new TreeMap<Long, StorageFile>();
        try {
            for (var name : storage.list()) {
                if (Segment.isSegment(name)) {
                    files.put(Segment.number(name), storage.open(name));
                }
            }
            return new JournalInspection(files, new JournalAnalyzer(place, recoveryError).run(files, progress));
        } catch (IOException | RuntimeException e) {
            closeAll(files);
            throw e;
        }
    }

    /** Reads the sync mark without creating its file. */
    static SyncMark.Position readMark(ReadOnlyStorage storage) throws IOException {
        if (!storage.list().contains(SyncMark.NAME)) {
            return SyncMark.Position.NONE;
        }
        try (var mark = new SyncMark(storage)) {
            return mark.read();
        }
    }

    public JournalReport report() {
        return report;
    }

    /** Reads the payload of an entry. */
    public byte[] payload(EntryReport entry) throws IOException {
        var pieces = new ArrayList<ByteBuffer>();
        for (var each : entry.locations()) {
            pieces.add(RecordFormat.payload(body(each)));
        }
        return RecordFormat.join(pieces);
    }

    private ByteBuffer body(RecordLocation place) throws IOException {
        var file = files.get(place.segment());
        if (file == null) {
            throw new IllegalArgumentException(place + " belongs to another journal");
        }
        var record = ByteBuffer.allocate(place.length());
        file.read(record, place.offset());
        if (record.hasRemaining()
                || RecordFormat.crc(place.segment(), place.offset(), record.flip()) != record.getInt(Integer.BYTES)) {
            throw new IOException(
                    Segment.name(place.segment()) + " has changed at offset " + place.offset() + " since it was read");
        }
        return record.slice(RecordFormat.HEADER_BYTES, place.length() - RecordFormat.HEADER_BYTES);
    }

    @Override
    public void close() throws IOException {
        closeAll(files);
    }

    private static void closeAll(Map<Long, StorageFile> files) throws IOException {
        for (var file : files.values()) {
            file.close();
        }
    }
}
