package dev.casty.spring;

import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.journal.OpenJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps a {@link LiteralValue} in {@code casty.journal} from selecting an empty journal in place of an existing one. */
final class JournalDirectory {
    private JournalDirectory() {}

    /** Fails only when it is opened, because a customizer or a training run may replace the journal. */
    private record Rejected(LiteralValue directory) implements Journal {
        @Override
        public OpenJournal open() {
            throw directory.failure();
        }

        @Override
        public String toString() {
            return "not the one in casty.journal";
        }
    }

    static Journal journalAt(Path directory) {
        var flawed = LiteralValue.flawed("casty.journal", directory).orElse(null);
        if (flawed == null) {
            return FileJournal.at(directory);
        } else if (hasJournal(directory)) {
            flawed.tolerate("Casty keeps using the journal in that directory. Move it before you correct the property");
        } else if (flawed.hasPlaceholder() || hasJournal(Path.of(LiteralValue.stripped(flawed.value())))) {
            return new Rejected(flawed);
        } else {
            flawed.tolerate("Casty creates a journal in that directory. Move it before you correct the property");
        }
        return FileJournal.at(directory);
    }

    private static boolean hasJournal(Path directory) {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        // A journal has a lock file from its first start, and a copy of one has at least its segments.
        try (var files = Files.newDirectoryStream(directory, "{lock,*.segment}")) {
            return files.iterator().hasNext();
        } catch (IOException _) {
            return true; // opening the journal reports the problem
        }
    }
}
