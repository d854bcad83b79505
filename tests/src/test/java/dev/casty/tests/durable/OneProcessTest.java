package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Jvm;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that only one process, and only one system in that process, can open a journal at a time. */
class OneProcessTest {
    private static final int REFUSED = 7;

    @TempDir
    Path directory;

    /** Tries to open the journal in the given directory from a second process. */
    public static void main(String[] arguments) {
        try {
            FileJournal.at(Path.of(arguments[0])).open().close();
        } catch (JournalException _) {
            System.exit(REFUSED);
        }
    }

    private int openElsewhere() throws Exception {
        return Jvm.of(OneProcessTest.class, "-Xmx256m")
                .run(directory.resolve("journal").toString())
                .status();
    }

    @Test
    void aRejectedOpenDoesNotReleaseTheOwnersLock() throws Exception {
        var journal = FileJournal.at(directory.resolve("journal")).segmentBytes(1 << 16);
        var link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("journal"));
        try (var open = journal.open()) {
            assertThatThrownBy(journal::open).hasMessageContaining("another actor system in this process");
            assertThatThrownBy(FileJournal.at(link)::open).hasMessageContaining("another actor system in this process");

            assertThat(openElsewhere()).isEqualTo(REFUSED);
            assertThat(open.keys()).isEmpty();
        }
        assertThat(openElsewhere()).isZero();
    }
}
