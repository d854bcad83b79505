package dev.casty.runtime.journal;

import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.runtime.journal.JournalReport.Damage;
import dev.casty.runtime.journal.JournalReport.End;
import dev.casty.runtime.journal.JournalReport.EntryReport;
import dev.casty.runtime.journal.JournalReport.KeyReport;
import dev.casty.runtime.journal.JournalReport.Place;
import dev.casty.runtime.journal.JournalReport.Rule;
import dev.casty.runtime.journal.JournalReport.Safe;
import dev.casty.runtime.journal.JournalReport.SegmentReport;
import dev.casty.runtime.storage.Storage;
import dev.casty.runtime.storage.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link JournalReport} from segment files with arbitrary contents. It only describes them: whether the
 * journal counts as damaged is decided by {@link Recovery}.
 */
final class JournalSurvey {
    private final SyncedMark.Place mark;
    private final @Nullable String refusal;
    private final KeyIndex index = new KeyIndex();
    private final List<Surveyed> surveyed = new ArrayList<>();

    /** Reused for each segment, because all of them together may not fit in memory. */
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    /** A segment's report, and the highest segment number that it declares obsolete. */
    private record Surveyed(SegmentReport report, long dropped) {}

    JournalSurvey(SyncedMark.Place mark, @Nullable String refusal) {
        this.mark = mark;
        this.refusal = refusal;
    }

    /** Analyzes these files, which must be sorted by segment number. */
    JournalReport run(Map<Long, StorageFile> files) throws IOException {
        var numbers = new ArrayList<>(files.keySet());
        for (var each : files.entrySet()) {
            survey(each.getKey(), each.getValue(), each.getKey().equals(numbers.getLast()));
        }
        return report(numbers);
    }

    private void survey(long number, StorageFile file, boolean last) throws IOException {
        long size = file.size();
        if (size < Segment.HEADER_BYTES || size > FileJournal.MAX_SEGMENT_BYTES) {
            surveyed.add(new Surveyed(ofNoPossibleSize(number, size), 0));
            return;
        }
        if (buffer.capacity() < size) {
            buffer = ByteBuffer.allocateDirect((int) size);
        }
        file.read(buffer.clear().limit((int) size), 0);
        int safe = mark.segment() == number ? mark.offset() : 0;
        var survey = new SegmentSurvey(number, buffer.rewind(), last, safe).run(refusal != null, index);
        surveyed.add(new Surveyed(survey.report(Segment.name(number), size), survey.dropped()));
    }

    private JournalReport report(List<Long> numbers) {
        index.dropUnfinished();
        long dropped = surveyed.stream().mapToLong(Surveyed::dropped).max().orElse(0);
        var segments = surveyed.stream()
                .map(Surveyed::report)
                .map(each -> each.number() <= dropped ? each.asSuperseded() : each)
                .toList();
        var keys = keys();
        return new JournalReport(
                segments,
                keys,
                live(keys.values()),
                new Safe(mark.segment(), mark.offset()),
                missing(numbers, segments, dropped),
                refusal);
    }

    private static SegmentReport ofNoPossibleSize(long number, long size) {
        var damage = new Damage(Rule.SIZE, 0, 0, null, 0, null, List.of(), List.of(), List.of(), 0);
        return new SegmentReport(number, Segment.name(number), size, 0, 0, End.DAMAGED, 0, 0, false, damage);
    }

    private SortedMap<String, KeyReport> keys() {
        var gaps = index.gaps();
        var keys = new TreeMap<String, KeyReport>();
        for (var key : index.everKnown()) {
            keys.put(key, new KeyReport(key, index.sequence(key), entries(key), gaps.getOrDefault(key, 0L)));
        }
        return keys;
    }

    private List<EntryReport> entries(String key) {
        return index.entries(key).stream()
                .map(pieces -> new EntryReport(
                        key,
                        pieces.getFirst().kind(),
                        pieces.getFirst().sequence(),
                        pieces.stream()
                                .map(each -> new Place(each.segment(), each.offset(), each.length()))
                                .toList()))
                .toList();
    }

    private static Map<Long, Long> live(Iterable<KeyReport> keys) {
        var live = new HashMap<Long, Long>();
        for (var key : keys) {
            key.entries().stream()
                    .flatMap(each -> each.places().stream())
                    .forEach(each -> live.merge(each.segment(), (long) each.length(), Long::sum));
        }
        return live;
    }

    /** Finds gaps in the middle, at the end according to the sync mark, and at the start unless they were dropped. */
    private List<Long> missing(List<Long> numbers, List<SegmentReport> segments, long dropped) {
        var missing = new ArrayList<Long>();
        if (numbers.isEmpty()) {
            return mark.segment() > 0 ? List.of(mark.segment()) : List.of();
        }
        boolean whole = segments.stream().allMatch(each -> each.damage() == null);
        if (whole && numbers.getFirst() > dropped + 1) {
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
    static @Nullable String refusal(Storage storage, SyncedMark.Place mark) throws IOException {
        try (var recovery = new Recovery(storage, mark)) {
            recovery.run();
            return null;
        } catch (JournalException e) {
            return e.getMessage();
        }
    }
}
