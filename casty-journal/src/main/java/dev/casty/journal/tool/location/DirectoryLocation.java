package dev.casty.journal.tool.location;

import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.journal.tool.console.Progress;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.runtime.storage.file.offline.FileJournalStates;
import dev.casty.runtime.storage.file.offline.JournalInspection;
import dev.casty.runtime.storage.file.offline.JournalReport.SegmentReport;
import dev.casty.runtime.storage.file.offline.StagedJournal;
import dev.casty.runtime.storage.journal.StateForm;
import dev.casty.runtime.storage.journal.StoredStates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/**
 * The location of a file journal.
 *
 * @param forms the formats in which other modules store states
 */
public record DirectoryLocation(Path path, List<StateForm> forms, Progress progress) implements JournalLocation {
    @Override
    public DirectoryView inspect() throws IOException {
        check();
        return openView();
    }

    private DirectoryView openView() throws IOException {
        try (var step = progress.begin("reading " + this, "segments", 0)) {
            return new DirectoryView(JournalInspection.of(path, step::set), this);
        }
    }

    /** Also accepts an empty directory. */
    @Override
    public DirectoryView inspectForWriting() throws IOException {
        if (Files.isDirectory(path)) {
            try (var files = Files.list(path)) {
                if (files.findAny().isEmpty()) {
                    return openView();
                }
            }
        }
        return inspect();
    }

    /** Keeps the segment size that the journal's files already have. */
    @Override
    public Journal journal(JournalView view) {
        var segments = view instanceof DirectoryView files ? files.report().segments() : List.<SegmentReport>of();
        long size = segments.isEmpty()
                ? FileJournal.MAX_SEGMENT_BYTES
                : segments.getLast().size();
        return FileJournal.at(path).segmentBytes((int) Math.max(FileJournal.MIN_SEGMENT_BYTES, size));
    }

    @Override
    public StoredStates states() throws IOException {
        check();
        return FileJournalStates.open(path);
    }

    @Override
    public CopyTarget target() throws IOException {
        return new DirectoryTarget(StagedJournal.create(path));
    }

    @Override
    public String firstOccupant() throws IOException {
        return StagedJournal.firstExistingFile(path);
    }

    @Override
    public boolean isShared() {
        return false;
    }

    private void check() throws IOException {
        if (Files.notExists(path)) {
            throw new UsageException(
                    this + " does not exist. Specify the directory that was passed to FileJournal.at(...)");
            // unlike Files.isDirectory, this throws if access is denied
        } else if (!Files.readAttributes(path, BasicFileAttributes.class).isDirectory()) {
            throw new UsageException(this + " is a file, not a directory"
                    + (path.toString().endsWith(".segment") ? ". Specify the directory that contains it" : ""));
        } else if (!JournalInspection.isJournal(path)) {
            throw new UsageException("there is no journal in " + this
                    + ": it has no file named *.segment or safe.mark. Specify the directory that was passed to"
                    + " FileJournal.at(...)");
        }
    }

    @Override
    public String toString() {
        return Text.printable(path);
    }
}
