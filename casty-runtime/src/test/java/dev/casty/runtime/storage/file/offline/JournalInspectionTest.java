package dev.casty.runtime.storage.file.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Depth;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.file.offline.JournalReport.End;
import dev.casty.runtime.storage.file.offline.JournalReport.Rule;
import dev.casty.runtime.storage.file.offline.JournalReport.SegmentReport;
import dev.casty.runtime.storage.file.segment.RecordFormat;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class JournalInspectionTest {
    private static final int SEGMENT_BYTES = FileJournal.MIN_SEGMENT_BYTES;
    /** The distance between flipped bytes. {@code DamageTest} flips all of them. */
    private static final int STEP = Math.max(3, Depth.stride());

    @TempDir
    Path directory;

    private OpenJournal open() {
        return FileJournal.at(directory).segmentBytes(SEGMENT_BYTES).open();
    }

    private static void append(OpenJournal journal, String key, long sequence, Kind kind, byte[] payload) {
        var done = new CompletableFuture<Void>();
        journal.append(key, sequence, kind, payload, new Receipt() {
            @Override
            public void safe() {
                done.complete(null);
            }

            @Override
            public void failed(JournalException cause) {
                done.completeExceptionally(cause);
            }
        });
        done.join();
    }

    /** Three keys in two segments, one of them deleted. */
    private void fill() {
        try (var journal = open()) {
            append(journal, "/gone", 1, Kind.CHANGE, new byte[5]);
            append(journal, "/gone", 2, Kind.DELETION, new byte[0]);
            for (int i = 1; i <= 10; i++) {
                // The snapshot has two records.
                append(journal, "/a", i, i == 4 ? Kind.SNAPSHOT : Kind.CHANGE, new byte[i == 4 ? 1500 : 500]);
                append(journal, "/b", i, Kind.CHANGE, new byte[] {(byte) i});
            }
        }
    }

    private JournalReport report() throws IOException {
        try (var inspection = JournalInspection.of(directory, (scanned, total) -> {})) {
            return inspection.report();
        }
    }

    private Path segment(long number) {
        return directory.resolve(Segment.name(number));
    }

    private static boolean hasFinding(JournalReport report) {
        return report.segments().stream().anyMatch(each -> each.damage() != null)
                || !report.missing().isEmpty()
                || report.keys().values().stream().anyMatch(each -> each.missing() > 0);
    }

    @Test
    void anIntactJournalIsReportedAccurately() throws IOException {
        fill();
        try (var inspection = JournalInspection.of(directory, (scanned, total) -> {});
                var journal = open()) {
            var report = inspection.report();

            assertThat(report.recoveryError()).isNull();
            assertThat(hasFinding(report)).isFalse();
            assertThat(report.segments()).extracting(SegmentReport::end).containsExactly(End.SEALED, End.CLOSED);
            assertThat(report.keys()).containsOnlyKeys("/a", "/b", "/gone");
            assertThat(report.keys().get("/gone").isDeleted()).isTrue();
            for (var key : List.of("/a", "/b")) {
                var stored = journal.read(key);
                var of = report.keys().get(key);
                assertThat(of.sequence()).isEqualTo(stored.sequence());
                assertThat(of.entries()).hasSameSizeAs(stored.entries());
                for (int i = 0; i < stored.entries().size(); i++) {
                    var entry = of.entries().get(i);
                    assertThat(entry.kind()).isEqualTo(stored.entries().get(i).kind());
                    assertThat(inspection.payload(entry))
                            .isEqualTo(stored.entries().get(i).payload());
                }
            }
        }
    }

    /** Recovery fails exactly when the report finds damage, and the report never invents entries. */
    @Test
    void everyFlippedByteThatFailsRecoveryIsReported() throws IOException {
        fill();
        int refused = 0;
        for (var file : List.of(segment(1), segment(2), directory.resolve(SyncMark.NAME))) {
            byte[] whole = Files.readAllBytes(file);
            for (int at = 0; at < whole.length; at += STEP) {
                whole[at] ^= 0x10;
                Files.write(file, whole);
                var report = report();
                assertThat(hasFinding(report)).as("%s %s", file, at).isEqualTo(report.recoveryError() != null);
                assertThat(report.keys().keySet()).isSubsetOf("/a", "/b", "/gone");
                refused += report.recoveryError() == null ? 0 : 1;
                whole[at] ^= 0x10;
            }
            Files.write(file, whole);
        }
        assertThat(refused).isGreaterThan(SEGMENT_BYTES / STEP);
    }

    @Test
    void theReportHasTheSameErrorAsRecovery() throws IOException {
        fill();
        byte[] bytes = Files.readAllBytes(segment(1));
        bytes[100] ^= 1;
        Files.write(segment(1), bytes);

        assertThatThrownBy(this::open).hasMessage(report().recoveryError());
    }

    @Test
    void aRecordOfAnUnknownKindIsNamed() throws IOException {
        fill();
        byte[] bytes = Files.readAllBytes(segment(2));
        int end = report().segments().getLast().offset();
        var buffer = ByteBuffer.wrap(bytes, end, 100).slice();
        int before = ByteBuffer.wrap(bytes).getInt(end - RecordFormat.CONTROL_BYTES + 4);
        RecordFormat.putControl(buffer, (byte) 99);
        RecordFormat.putHeader(buffer, 0, 2, end, before, end);
        Files.write(segment(2), bytes);

        var damage = report().segments().getLast().damage();
        assertThat(damage.rule()).isEqualTo(Rule.KIND);
        assertThat(damage.offset()).isEqualTo(end);
        assertThatThrownBy(this::open).hasMessageContaining("unknown kind 99");
    }

    @Test
    void aSegmentOfAnotherVersionIsNotReportedAsDamaged() throws IOException {
        fill();
        byte[] bytes = Files.readAllBytes(segment(1));
        bytes[7] = 3;
        var crc = new CRC32C();
        crc.update(bytes, 0, 16);
        ByteBuffer.wrap(bytes).putInt(16, (int) crc.getValue());
        Files.write(segment(1), bytes);

        assertThat(report().segments().getFirst().damage().rule()).isEqualTo(Rule.VERSION);
        assertThatThrownBy(this::open)
                .hasMessage(segment(1) + " was written by another version of Casty, in format 3; this version reads"
                        + " formats 1 and 2. Nothing was changed. Use the version that wrote it");
    }

    /** The first of the last batch's two records is missing, so recovery discards both. */
    @Test
    void aValidRecordAfterATornOneIsIgnored() throws IOException {
        fill();
        byte[] bytes = Files.readAllBytes(segment(2));
        int end = report().segments().getLast().offset();
        var buffer = ByteBuffer.wrap(bytes, end + 50, 100).slice();
        RecordFormat.putEntry(buffer, Kind.CHANGE, 11, "/a".getBytes(StandardCharsets.UTF_8), new byte[1]);
        RecordFormat.putHeader(buffer, 0, 2, end + 50, 0, end);
        Files.write(segment(2), bytes);

        var report = report();
        assertThat(report.recoveryError()).isNull();
        assertThat(report.segments().getLast().end()).isEqualTo(End.TORN);
        assertThat(report.keys().get("/a").sequence()).isEqualTo(10);
        try (var journal = open()) {
            assertThat(journal.read("/a").sequence()).isEqualTo(10);
        }
    }

    @Test
    void aFileTooLargeForASegmentIsNotRead() throws IOException {
        fill();
        try (var file = Files.newByteChannel(segment(2), StandardOpenOption.WRITE)) {
            file.position(Integer.MAX_VALUE - 10L).write(ByteBuffer.allocate(1));
        }

        assertThat(report().segments().getLast().damage().rule()).isEqualTo(Rule.SIZE);
        assertThatThrownBy(this::open)
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("not a valid segment size");
    }

    @Test
    void aConcurrentWriterIsNotReportedAsDamage() throws Exception {
        var done = new AtomicBoolean();
        try (var journal = open()) {
            append(journal, "/a", 1, Kind.SNAPSHOT, new byte[500]);
            var writer = Thread.ofPlatform().start(() -> {
                for (int i = 2; !done.get(); i++) {
                    append(journal, "/a", i, Kind.SNAPSHOT, new byte[500]);
                }
            });
            long last = 0;
            for (int i = 0; i < 300; i++) {
                try (var inspection = JournalInspection.of(directory, (scanned, total) -> {})) {
                    var report = inspection.report();
                    assertThat(report.recoveryError()).isNull();
                    var key = report.keys().get("/a");
                    assertThat(key.sequence()).isGreaterThanOrEqualTo(last);
                    assertThat(inspection.payload(key.entries().getLast())).hasSize(500);
                    last = key.sequence();
                }
            }
            done.set(true);
            writer.join();
            assertThat(last).isGreaterThan(1);
        }
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aTornEntryOfPlausibleLengthsIsScannedQuickly() throws IOException {
        // Each number is plausible both as a record length and as a batch offset.
        var bytes = ByteBuffer.allocate(8 << 20).put(Segment.header(1, Segment.FIRST_FORMAT));
        while (bytes.hasRemaining()) {
            bytes.putInt(2_000_000);
        }
        Files.write(segment(1), bytes.array());

        assertThat(report().segments().getFirst().end()).isEqualTo(End.TORN);
        open().close();
        assertThat(report().segments().getFirst().end()).isEqualTo(End.CLOSED);
    }
}
