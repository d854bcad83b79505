package dev.casty.runtime.storage.file.offline;

import dev.casty.journal.Entry;
import dev.casty.runtime.storage.file.segment.Segment;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Describes the segments, keys and damage of a file journal, as found by {@link JournalInspection}.
 *
 * @param segments the segment files, oldest first
 * @param keys the entries of each key, sorted by key; in a damaged journal, those that are still readable
 * @param live the live bytes of each segment, by segment number
 * @param synced the position up to which the sync mark says the journal is durable
 * @param missing the numbers of segments that should exist but don't
 * @param recoveryError the error that opening this journal would report, or null if it would open
 */
public record JournalReport(
        List<SegmentReport> segments,
        SortedMap<String, KeyReport> keys,
        Map<Long, Long> live,
        SyncedPosition synced,
        List<Long> missing,
        @Nullable String recoveryError) {

    /** The position in the sync mark; both numbers are 0 if the mark is missing or invalid. */
    public record SyncedPosition(long segment, int offset) {}

    /** How a segment's records end. */
    public enum End {
        /** With a seal record, so another segment follows. */
        SEALED,
        /** With free space for the next record. */
        OPEN,
        /** With the record of a clean shutdown. */
        CLOSED,
        /** With an interrupted write, which recovery discards. */
        TORN,
        /** With bytes that have changed since they were written. */
        DAMAGED
    }

    /**
     * A segment file.
     *
     * @param records the number of valid records
     * @param recordBytes their total size
     * @param end how the unbroken chain of records ends
     * @param offset where that chain ends
     * @param trailingBytes the number of bytes after the chain, up to the last that is not zero
     * @param superseded whether the segment is obsolete, so that recovery will delete it
     * @param damage the first damage, or null if there is none
     */
    public record SegmentReport(
            long number,
            String file,
            long size,
            int records,
            long recordBytes,
            End end,
            int offset,
            int trailingBytes,
            boolean superseded,
            @Nullable Damage damage) {
        /** Returns a copy that is marked as superseded, unless the segment is damaged. */
        SegmentReport asSuperseded() {
            return new SegmentReport(
                    number, file, size, records, recordBytes, end, offset, trailingBytes, damage == null, damage);
        }
    }

    /**
     * The stored entries of a key.
     *
     * @param sequence the sequence number of its last entry
     * @param entries its live entries, oldest first
     * @param missing the sequence number of the first missing entry, or 0 if none is missing
     */
    public record KeyReport(String key, long sequence, List<EntryReport> entries, long missing) {
        /** Returns whether the last entry is a deletion. */
        public boolean isDeleted() {
            return !entries.isEmpty() && entries.getLast().kind() == Entry.Kind.DELETION;
        }

        /** Returns the entries that make up the state, without the deletion that precedes a recreated key. */
        public List<EntryReport> state() {
            return entries.stream()
                    .filter(each -> each.kind() != Entry.Kind.DELETION)
                    .toList();
        }

        /** Returns the size of the entries on disk. */
        public long bytes() {
            return entries.stream().mapToLong(EntryReport::length).sum();
        }
    }

    /**
     * An entry.
     *
     * @param locations the locations of its records; a large entry has several
     */
    public record EntryReport(String key, Entry.Kind kind, long sequence, List<RecordLocation> locations) {
        /** Returns the file name of the entry's first record. */
        public String file() {
            return Segment.name(locations.getFirst().segment());
        }

        /** Returns the offset of the entry's first record. */
        public int offset() {
            return locations.getFirst().offset();
        }

        /** Returns the size of the entry on disk. */
        public long length() {
            return locations.stream().mapToLong(RecordLocation::length).sum();
        }
    }

    /** The location of a record. */
    public record RecordLocation(long segment, int offset, int length) {}

    /** The evidence that a segment is damaged or unreadable, rather than torn by a crash. */
    public enum Rule {
        /** The file is too small or too large to be a segment. */
        SIZE,
        /** The segment header is invalid. */
        BEGINNING,
        /** The header is valid, but has a format that this version doesn't know. */
        VERSION,
        /** The segment has a successor, but doesn't end with a seal record. */
        NOT_LAST,
        /** The invalid bytes lie before the sync mark. */
        MARKED,
        /** A later batch has a valid record. A batch is written only after the previous one is durable. */
        PROVEN,
        /** A record is valid, but of a kind that this version doesn't know. */
        KIND
    }

    /**
     * The first damage in a segment.
     *
     * @param proof the offset up to which the rule proves durability; for {@link Rule#PROVEN}, that of the later record
     * @param found the bytes at {@code offset} read as a record header, or null if a header can't be there
     * @param expectedBefore the CRC of the previous record
     * @param suspect the entry that the damaged bytes resemble, if any; they may have been something else
     * @param holes the ranges without a valid record, the first starting at {@code offset}
     * @param before the last entries before the damage
     * @param after the first valid entries after the damage
     * @param recordsAfter the number of valid records after the damage
     */
    public record Damage(
            Rule rule,
            int offset,
            int proof,
            @Nullable Header found,
            int expectedBefore,
            @Nullable EntryReport suspect,
            List<Hole> holes,
            List<EntryReport> before,
            List<EntryReport> after,
            int recordsAfter) {}

    /** An unreadable range between two valid records, or up to the end of the written bytes. */
    public record Hole(int from, int to) {}

    /**
     * The bytes found where a record header was expected.
     *
     * @param fits whether the segment has as many bytes left as the length claims
     * @param computed the actual CRC of those bytes, if they fit
     */
    public record Header(int length, boolean fits, int crc, int computed, int before, int batch) {}
}
