package dev.casty.runtime.storage.file;

import dev.casty.runtime.actor.jfr.JfrEvents;
import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.JournalWrite;
import dev.casty.telemetry.Measure;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Collects the file journal's metrics and reports its writes. Updated by the writing thread; readable by any. */
final class FileJournalMetrics {
    private static final Measure SEGMENTS =
            Measure.level("casty.journal.segments", "files", "Segments of the journal.");
    private static final Measure SIZE =
            Measure.level("casty.journal.size", "bytes", "Disk space that the segments of the journal take.");
    private static final Measure FREE_SPACE =
            Measure.level("casty.journal.room", "bytes", "Disk space that is left for the journal.");
    private static final Measure WRITTEN = Measure.count(
            "casty.journal.written", "bytes", "Bytes that the journal has written, including by compaction.");

    private final Storage storage;
    private final int segmentBytes;
    private volatile Consumer<JournalWrite> listener = write -> {};
    private volatile int segments;
    private volatile long written;

    FileJournalMetrics(Storage storage, int segmentBytes) {
        this.storage = storage;
        this.segmentBytes = segmentBytes;
    }

    void listener(Consumer<JournalWrite> newListener) {
        listener = newListener;
    }

    void segments(int count) {
        segments = count;
    }

    /** Starts the JFR event of a write. Pass the result to {@link #written}. */
    Object beginWrite() {
        return JfrEvents.beginWrite();
    }

    /** Records that a batch has been synced. */
    void written(Object event, int bytes, long nanos) {
        JfrEvents.endWrite(event, bytes);
        long sum = written + bytes;
        written = sum;
        listener.accept(new JournalWrite(bytes, Duration.ofNanos(nanos)));
    }

    /** Returns the free disk space in bytes, or -1 if it is unknown. */
    long freeBytes() {
        double usable = storage.usableBytes();
        return Double.isNaN(usable) ? -1 : (long) usable;
    }

    List<Figure> figures() {
        return List.of(
                SEGMENTS.of(segments),
                SIZE.of((double) segments * segmentBytes),
                FREE_SPACE.of(storage.usableBytes()),
                WRITTEN.of(written));
    }
}
