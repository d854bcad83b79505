package dev.casty.runtime.storage.backup;

import dev.casty.journal.Stored;
import dev.casty.runtime.storage.backup.BackupManifest.JournalCopy;
import dev.casty.runtime.storage.backup.BackupManifest.SegmentCopy;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import dev.casty.runtime.storage.file.offline.FileJournalStates;
import dev.casty.runtime.storage.file.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Writes the segments of one journal into its folder of a backup, one after the other. Not thread-safe. */
public final class JournalCopyWriter {
    private final Path folder;
    private final int number;
    private final String node;
    private final MessageDigest digest = BackupManifest.newDigest();
    private final List<SegmentCopy> segments = new ArrayList<>();
    private final List<Path> created = new ArrayList<>();
    private @Nullable FileChannel current;

    JournalCopyWriter(Path folder, int number, String node) {
        this.folder = folder;
        this.number = number;
        this.node = node;
    }

    public String node() {
        return node;
    }

    /** Appends to a segment. The previous segment must have been {@linkplain #endSegment ended}. */
    public void append(long segment, byte[] bytes) throws IOException {
        var file = open(segment);
        for (var buffer = ByteBuffer.wrap(bytes); buffer.hasRemaining(); ) {
            file.write(buffer);
        }
        digest.update(bytes);
    }

    public void endSegment(long segment) throws IOException {
        try (var file = open(segment)) {
            current = null;
            file.force(true);
            segments.add(
                    new SegmentCopy(segment, (int) file.size(), HexFormat.of().formatHex(digest.digest())));
        }
    }

    private FileChannel open(long segment) throws IOException {
        if (current == null) {
            var file = folder.resolve(Segment.name(segment));
            current = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            created.add(file);
        }
        return current;
    }

    /**
     * Checks every record of the copy, and returns the states of the keys that match a filter.
     *
     * @throws JournalException if a record is damaged
     */
    public Map<String, Stored> verify(Predicate<String> keys) {
        try (var states = FileJournalStates.openCut(folder, keys)) {
            var selected = new HashMap<String, Stored>();
            states.forEach(selected::put);
            return selected;
        }
    }

    JournalCopy finish() throws IOException {
        new DiskStorage(folder).force();
        return new JournalCopy(number, node, segments);
    }

    void delete() throws IOException {
        if (current != null) {
            current.close();
        }
        for (var each : created) {
            Files.deleteIfExists(each);
        }
        Files.delete(folder);
    }
}
