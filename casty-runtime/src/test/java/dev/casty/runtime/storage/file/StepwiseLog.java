package dev.casty.runtime.storage.file;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.segment.SyncMark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/** A {@link FileLog} without its thread. The test triggers each step, so runs are deterministic. */
public final class StepwiseLog implements AutoCloseable {
    private final LogWriter writer;

    public StepwiseLog(Storage storage, int segmentBytes) throws IOException {
        this(storage, segmentBytes, new KeyIndex());
    }

    StepwiseLog(Storage storage, int segmentBytes, KeyIndex index) throws IOException {
        var mark = new SyncMark(storage);
        var recovery = new JournalRecovery(storage, mark.read(), index);
        recovery.run();
        writer = new LogWriter(storage, segmentBytes, mark, recovery, new FileJournalHealth());
    }

    public void append(String key, long sequence, Kind kind, byte[] payload, Receipt receipt) {
        var bytes = key.getBytes(StandardCharsets.UTF_8);
        writer.append(new LogWriter.Append(key, bytes, sequence, kind, payload, receipt));
    }

    /** Appends the same change to several keys, as one commit. */
    void appendTogether(List<String> keys, long sequence, byte[] payload, Receipt receipt) {
        writer.appendTogether(
                keys.stream()
                        .map(key -> new LogWriter.Append(
                                key, key.getBytes(StandardCharsets.UTF_8), sequence, Kind.CHANGE, payload, receipt))
                        .toList(),
                receipt);
    }

    /** Writes the batch and runs the maintenance that follows it. */
    public void flush() {
        writer.flush();
        writer.keepUp();
    }

    /** Runs the maintenance of an idle journal. */
    void idle() {
        while (writer.needsMaintenance()) {
            writer.maintain();
        }
    }

    Stored read(String key) {
        return writer.read(key);
    }

    Set<String> keys() {
        return writer.keys();
    }

    @Override
    public void close() {
        writer.close();
    }
}
