package dev.casty.runtime.storage.file.offline;

import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.runtime.storage.file.JournalRecovery;
import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.runtime.storage.file.disk.StorageFile;
import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.offline.JournalReport.Damage;
import dev.casty.runtime.storage.file.offline.JournalReport.End;
import dev.casty.runtime.storage.file.offline.JournalReport.EntryReport;
import dev.casty.runtime.storage.file.offline.JournalReport.KeyReport;
import dev.casty.runtime.storage.file.offline.JournalReport.RecordLocation;
import dev.casty.runtime.storage.file.offline.JournalReport.Rule;
import dev.casty.runtime.storage.file.offline.JournalReport.SegmentReport;
import dev.casty.runtime.storage.file.offline.JournalReport.SyncedPosition;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link JournalReport} from segment files with arbitrary contents. It only describes them: whether the
 * journal counts as damaged is decided by {@link JournalRecovery}.
 */
final class JournalAnalyzer {
    private final SyncMark.Position mark;
    private final @Nullable String recoveryError;
    private final KeyIndex index = new KeyIndex();
    private final List<SegmentReport> analyzed = new ArrayList<>();

    /** Reused for each segment, because all of them together may not fit in memory. */
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    /** The highest segment number that any segment declares obsolete. */
    private long dropped;

    JournalAnalyzer(SyncMark.Position mark, @Nullable String recoveryError) {
        this.mark = mark;
        this.recoveryError = recoveryError;
    }

    /** Analyzes these files, which must be sorted by segment number. */
    JournalReport run(Map<Long, StorageFile> files, BiConsumer<Integer, Integer> progress) throws IOException {
        var numbers = new ArrayList<>(files.keySet());
        for (var each : files.entrySet()) {
            analyze(each.getKey(), each.getValue(), each.getKey().equals(numbers.getLast()));
            progress.accept(analyzed.size(), numbers.size());
        }
        return report(numbers);
    }

    private void analyze(long number, StorageFile file, boolean last) throws IOException {
        long size = file.size();
        if (size < Segment.HEADER_BYTES || size > FileJournal.MAX_SEGMENT_BYTES) {
            analyzed.add(invalidSize(number, size));
            return;
        }
        if (buffer.capacity() < size) {
            buffer = ByteBuffer.allocateDirect((int) size);
        }
        file.read(buffer.clear().limit((int) size), 0);
        int syncedOffset = mark.segment() == number ? mark.offset() : 0;
        var analyzer =
                new SegmentAnalyzer(number, buffer.rewind(), last, syncedOffset).run(recoveryError != null, index);
        analyzed.add(analyzer.report(Segment.name(number), size));
        dropped = Math.max(dropped, analyzer.dropped());
    }

    private JournalReport report(List<Long> numbers) {
        index.dropUnfinished();
        var segments = analyzed.stream()
                .map(each -> each.number() <= dropped ? each.asSuperseded() : each)
                .toList();
        var keys = keys();
        var synced = new SyncedPosition(mark.segment(), mark.offset());
        return new JournalReport(segments, keys, live(keys.values()), synced, missing(numbers), recoveryError);
    }

    private static SegmentReport invalidSize(long number, long size) {
        var damage = new Damage(Rule.SIZE, 0, 0, null, 0, null, List.of(), List.of(), List.of(), 0);
        return new SegmentReport(number, Segment.name(number), size, 0, 0, End.DAMAGED, 0, 0, false, damage);
    }

    private SortedMap<String, KeyReport> keys() {
        var gaps = index.gaps();
        var keys = new TreeMap<String, KeyReport>();
        for (var key : index.keysIncludingDeleted()) {
            var entries =
                    index.entries(key).stream().map(each -> entry(key, each)).toList();
            keys.put(key, new KeyReport(key, index.sequence(key), entries, gaps.getOrDefault(key, 0L)));
        }
        return keys;
    }

    private static EntryReport entry(String key, List<RecordPosition> pieces) {
        var locations = pieces.stream()
                .map(each -> new RecordLocation(each.segment(), each.offset(), each.length()))
                .toList();
        var first = pieces.getFirst();
        return new EntryReport(key, first.kind(), first.sequence(), locations);
    }

    private static Map<Long, Long> live(Collection<KeyReport> keys) {
        return keys.stream()
                .flatMap(key -> key.entries().stream())
                .flatMap(entry -> entry.locations().stream())
                .collect(Collectors.toMap(RecordLocation::segment, each -> (long) each.length(), Long::sum));
    }

    /** Finds gaps in the middle, at the end according to the sync mark, and at the start unless they were dropped. */
    private List<Long> missing(List<Long> numbers) {
        var missing = new ArrayList<Long>();
        if (numbers.isEmpty()) {
            return mark.segment() > 0 ? List.of(mark.segment()) : List.of();
        }
        boolean isIntact = analyzed.stream().allMatch(each -> each.damage() == null);
        if (isIntact && numbers.getFirst() > dropped + 1) {
            missing.add(numbers.getFirst() - 1);
        }
        for (int i = 1; i < numbers.size(); i++) {
            if (numbers.get(i) > numbers.get(i - 1) + 1) {
                missing.add(numbers.get(i - 1) + 1);
            }
        }
        if (mark.segment() > numbers.getLast()) {
            missing.add(mark.segment());
        }
        return missing;
    }

    /** Runs recovery on read-only storage and returns its error message, or null if it succeeds. */
    static @Nullable String recoveryError(Storage storage, SyncMark.Position mark) throws IOException {
        try (var recovery = new JournalRecovery(storage, mark)) {
            recovery.run();
            return null;
        } catch (JournalException e) {
            return e.getMessage();
        }
    }
}
