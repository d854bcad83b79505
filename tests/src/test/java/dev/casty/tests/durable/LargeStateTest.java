package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.tests.durable.Shelf.Fill;
import dev.casty.tests.durable.Shelf.Look;
import dev.casty.tests.durable.Shelf.Put;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests states that are larger than a journal segment. */
class LargeStateTest {
    private static final int SEGMENT = 64 << 10;
    private static final int BOOKS = 10_000;
    /** The stored size of a book: its title twice, and its page count. */
    private static final int BOOK_BYTES = 40;

    @TempDir
    Path directory;

    private ActorSystem open() {
        return DurableFixture.open(FileJournal.at(directory).segmentBytes(SEGMENT));
    }

    private long bytesOnDisk() throws IOException {
        long bytes = 0;
        try (var files = Files.newDirectoryStream(directory)) {
            for (var file : files) {
                bytes += Files.size(file);
            }
        }
        return bytes;
    }

    @Test
    void aSingleHandlerCanWriteAStateLargerThanASegment() {
        try (var system = open()) {
            system.actor("shelf", ShelfRef.spec()).ask(new Fill(BOOKS));
        }
        try (var system = open()) {
            assertThat(system.actor("shelf", ShelfRef.spec()).ask(new Look()).books())
                    .hasSize(BOOKS);
        }
    }

    @Test
    @Slow
    void theJournalDoesNotGrowWithEachChange() throws IOException {
        for (int run = 1; run <= 3; run++) {
            try (var system = open()) {
                var shelf = system.actor("shelf", ShelfRef.spec());
                for (int i = 0; i < 5 * BOOKS; i++) {
                    shelf.send(new Put("book " + i % BOOKS, run));
                }
                assertThat(shelf.ask(new Look()).books().values())
                        .hasSize(BOOKS)
                        .allMatch(each -> each.pages() > 0);
            }
            assertThat(bytesOnDisk()).isLessThan(4L * BOOKS * BOOK_BYTES + 2 * SEGMENT);
        }
    }
}
