package dev.casty.journal.tool.command;

import dev.casty.journal.tool.console.Text;
import dev.casty.runtime.storage.file.offline.JournalReport.Damage;
import dev.casty.runtime.storage.file.offline.JournalReport.EntryReport;
import dev.casty.runtime.storage.file.offline.JournalReport.Header;
import dev.casty.runtime.storage.file.offline.JournalReport.Rule;
import dev.casty.runtime.storage.file.offline.JournalReport.SegmentReport;
import java.io.PrintStream;
import java.util.List;

/** Prints the explanation of a damaged segment for the {@code explain} command. */
record DamagePrinter(SegmentReport segment, Damage damage, PrintStream out) {
    private static final int MAX_LISTED = 10;

    void print() {
        out.println(segment.file()
                + (damage.rule() == Rule.VERSION
                        ? " was written by another version"
                        : " is damaged at offset " + Text.number(damage.offset())));
        out.println("  rule: " + rule());
        var found = damage.found();
        if (found != null) {
            printHeader(found);
        }
        printHoles();
        printEntries("last entries before", damage.before());
        printEntries("first entries after", damage.after());
        if (damage.recordsAfter() > 0) {
            out.println("  " + Text.count(damage.recordsAfter(), "record is", "records are") + " readable after it");
        }
        var suspect = damage.suspect();
        if (suspect != null) {
            out.println("  the bytes there look like " + name(suspect) + ", which may be what is lost");
        }
    }

    private String rule() {
        return switch (damage.rule()) {
            case SIZE -> "a segment has 24 to 16,777,216 bytes; this file has " + Text.number(segment.size());
            case BEGINNING ->
                "a segment begins with a magic number, its number (" + segment.number()
                        + ", as in the file's name) and a CRC; these bytes don't";
            case VERSION ->
                "this segment has a valid header, but an unknown format. Use the version of Casty that wrote it";
            case NOT_LAST ->
                "another segment follows, so this one was sealed and must end with a seal record, but it doesn't";
            case MARKED ->
                "the sync mark shows that everything up to offset " + Text.number(damage.proof())
                        + " was on disk; a crash can tear only later writes";
            case PROVEN ->
                "a batch is written when the one before is on disk: the valid record at offset "
                        + Text.number(damage.proof()) + " proves that this one was; a crash tears only the last batch";
            case KIND -> "this record is valid, but of an unknown kind. Use the version of Casty that wrote it";
        };
    }

    private void printHeader(Header found) {
        if (found.length() == 0 && found.crc() == 0 && found.before() == 0) {
            out.println("  expected: a record; found: zeros");
            return;
        }
        out.println("  expected: a record of 1 to " + Text.number(segment.size() - damage.offset() - 16)
                + " bytes after its header, with their CRC, and " + hex(damage.expectedBefore())
                + " as the previous CRC");
        out.println("  found: length " + Text.number(found.length()) + ", CRC " + hex(found.crc()) + ", previous CRC "
                + hex(found.before()) + ", batch start " + Text.number(found.batch()));
        out.println("  conclusion: " + conclusion(found));
    }

    private String conclusion(Header found) {
        if (!found.fits()) {
            return "the length is out of range: the header is damaged, or the record was truncated";
        } else if (found.crc() != found.computed()) {
            return "these bytes have the CRC " + hex(found.computed()) + ": "
                    + (found.before() == damage.expectedBefore()
                            ? "the record's contents, length or CRC changed after it was written"
                            : "header and contents are not what was written");
        }
        return found.before() == damage.expectedBefore()
                ? "the record is as it was written"
                : "the record is as it was written, but its predecessor comes from another copy of the file";
    }

    private void printHoles() {
        long bytes = damage.holes().stream()
                .mapToLong(each -> each.to() - each.from())
                .sum();
        if (bytes == 0) {
            return;
        }
        out.println("  not readable: " + Text.bytes(bytes));
        for (var each :
                damage.holes().subList(0, Math.min(MAX_LISTED, damage.holes().size()))) {
            out.println("    offset " + Text.number(each.from()) + " to " + Text.number(each.to()));
        }
        if (damage.holes().size() > MAX_LISTED) {
            out.println("    ... " + Text.number(damage.holes().size() - MAX_LISTED) + " more pieces");
        }
    }

    private void printEntries(String title, List<EntryReport> entries) {
        if (!entries.isEmpty()) {
            out.println("  " + title + ":");
            entries.forEach(each -> out.println("    " + name(each) + ", offset " + Text.number(each.offset())));
        }
    }

    private static String name(EntryReport entry) {
        return entry.kind() + " " + Text.number(entry.sequence()) + " of " + Text.printable(entry.key());
    }

    private static String hex(int crc) {
        return "%08x".formatted(crc);
    }
}
