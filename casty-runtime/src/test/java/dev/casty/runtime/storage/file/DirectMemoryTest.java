package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.FileJournal;
import dev.casty.runtime.storage.file.offline.JournalInspection;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the use of direct memory, which is freed only when the garbage collector happens to run. */
class DirectMemoryTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path directory;

    private static long used() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(each -> each.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }

    private void write(int entries, int segmentBytes, int first, int growth) {
        try (var journal = FileJournal.at(directory).segmentBytes(segmentBytes).open()) {
            for (int i = 0; i < entries; i++) {
                journal.append("/" + i, 1, Kind.SNAPSHOT, new byte[first + i * growth], new Outcome());
                journal.keys(); // ends the batch
            }
        }
    }

    @Test
    void aGrowingStateDoesNotAllocateABufferPerSize() {
        long before = used();
        write(50, 16 * MIB, MIB, 20_000);
        assertThat(used() - before).isLessThan(10 * MIB);
    }

    @Test
    void inspectionUsesOneBufferForAllSegments() throws IOException {
        write(20, MIB, MIB - 1000, 0);
        long before = used();
        try (var inspection = JournalInspection.of(directory, (scanned, total) -> {})) {
            assertThat(inspection.report().segments()).hasSizeGreaterThanOrEqualTo(20);
        }
        assertThat(used() - before).isLessThan(5 * MIB);
    }
}
