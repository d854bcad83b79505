package dev.casty.runtime.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.journal.Entry;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import dev.casty.runtime.storage.journal.Cutting;
import dev.casty.runtime.storage.journal.JournalCut;
import dev.casty.runtime.storage.journal.Scrubbing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Cuts of a real file journal, and the copies that are made from them. */
@Timeout(120)
class FileCutTest {
    private static final int SEGMENT_BYTES = 4096;
    private static final long FOREVER = TimeUnit.HOURS.toNanos(1);

    @TempDir
    private Path folder;

    private OpenJournal journal;
    private long sequence;

    @BeforeEach
    void open() {
        journal = FileJournal.at(folder.resolve("journal"))
                .segmentBytes(SEGMENT_BYTES)
                .open();
    }

    @AfterEach
    void close() {
        journal.close();
    }

    private JournalCut cut(long maxPauseNanos) {
        var cut = ((Cutting) journal).cut(maxPauseNanos);
        cut.segments().join();
        return cut;
    }

    /** Replaces the state of the only key by 500 bytes, the second of which is its sequence number. */
    private CompletableFuture<Boolean> write() {
        var written = new CompletableFuture<Boolean>();
        var payload = new byte[500];
        payload[1] = (byte) ++sequence;
        journal.append("/key", sequence, Entry.Kind.SNAPSHOT, payload, CallbackReceipt.completing(written));
        return written;
    }

    private void write(int times) {
        IntStream.range(0, times).mapToObj(_ -> write()).toList().forEach(CompletableFuture::join);
    }

    private Map<String, Stored> copy(JournalCut cut) throws IOException {
        try (var backup = BackupWriter.create(folder, "backup")) {
            var copy = backup.addJournal("node");
            var range = cut.segments().join();
            for (long segment = range.first(); segment < range.first() + range.count(); segment++) {
                byte[] chunk;
                for (int offset = 0;
                        (chunk = cut.read(segment, offset, 1000).join()).length > 0;
                        offset += chunk.length) {
                    copy.append(segment, chunk);
                }
                copy.endSegment(segment);
            }
            return copy.verify(key -> true);
        }
    }

    @Test
    void aPausedJournalAcknowledgesNothingUntilItIsResumed() {
        try (var cut = cut(FOREVER)) {
            var written = write();
            // A waiting caller would normally write the entry itself.
            journal.help(written::isDone);

            assertThat(written).isNotDone();
            assertThat(cut.resume()).isTrue();
            assertThat(written.join()).isTrue();
        }
    }

    @Test
    void aJournalResumesByItselfAndAdmitsIt() {
        try (var cut = cut(TimeUnit.MILLISECONDS.toNanos(1))) {
            write(1);

            assertThat(cut.resume()).isFalse();
        }
    }

    @Test
    void aCutKeepsItsContentsWhileTheJournalMovesOn() throws IOException {
        write(3);
        CompletableFuture<?> scrub;
        try (var cut = cut(0)) {
            write(100);
            scrub = Scrubbing.scrub(journal);
            write(20);

            assertThat(copy(cut).get("/key").entries()).singleElement().matches(each -> each.payload()[1] == 3);
            assertThat(scrub).isNotDone();
        }

        scrub.join();
        assertThat(folder.resolve("journal").resolve(Segment.name(1))).doesNotExist();
    }

    @Test
    void aCutIsCompleteAtEveryPositionInASegment() throws IOException {
        for (int count = 0; count < 20; count++) {
            try (var cut = cut(0)) {
                write(1);

                assertThat(copy(cut)
                                .getOrDefault("/key", new Stored(0, List.of()))
                                .sequence())
                        .isEqualTo(count);
            }
        }
    }

    @Test
    void aDamagedRecordIsNotCopiedSilentlyEvenIfItIsTheLast() throws IOException {
        write(1);
        try (var file =
                FileChannel.open(folder.resolve("journal").resolve(Segment.name(1)), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {1}), 300);
        }

        try (var cut = cut(0)) {
            assertThatThrownBy(() -> copy(cut))
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("is damaged");
        }
    }

    @Test
    void onlyThePinnedSegmentsCanBeRead() {
        write(1);
        try (var cut = cut(0)) {
            write(20);

            assertThatThrownBy(() -> cut.read(2, 0, 100).join()).hasMessageContaining("not part of the backup");
            assertThatThrownBy(() -> cut.read(1, -1, 100).join()).hasMessageContaining("not part of the backup");
            assertThat(cut.read(1, Integer.MAX_VALUE, 100).join()).isEmpty();
        }
    }
}
