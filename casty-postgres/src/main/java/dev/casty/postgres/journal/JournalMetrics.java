package dev.casty.postgres.journal;

import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.JournalWrite;
import dev.casty.telemetry.Measure;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The journal's metrics. Thread-safe, provided that only the writer thread calls {@link #written}. */
final class JournalMetrics {
    private static final Measure WRITTEN =
            Measure.count("casty.journal.written", "bytes", "Bytes that the journal has written.");

    private static final Measure SIZE =
            Measure.level("casty.journal.size", "bytes", "Disk space that the journal takes.");

    private volatile Consumer<JournalWrite> listener = write -> {};
    private volatile long written;

    /** NaN until it has been measured, and after a measurement has failed. */
    private volatile double size = Double.NaN;

    void listener(Consumer<JournalWrite> listener) {
        this.listener = listener;
    }

    /** Counts the runs that were committed. */
    void written(List<EntryRun> runs, long nanos) {
        long bytes = runs.stream().mapToLong(EntryRun::bytes).sum();
        if (bytes > 0) {
            long sum = written + bytes;
            written = sum;
            listener.accept(new JournalWrite(bytes, Duration.ofNanos(nanos)));
        }
    }

    void size(double bytes) {
        size = bytes;
    }

    List<Figure> figures() {
        return List.of(WRITTEN.of(written), SIZE.of(size));
    }
}
