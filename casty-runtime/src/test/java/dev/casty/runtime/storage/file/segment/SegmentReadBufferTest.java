package dev.casty.runtime.storage.file.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.runtime.storage.file.CrashingStorage;
import dev.casty.runtime.storage.file.Outcome;
import dev.casty.runtime.storage.file.StepwiseLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that buffered reads behave like individual ones. */
class SegmentReadBufferTest {
    private static final int SEGMENT = 1 << 20;
    private static final int RECORDS = 600;

    private final CrashingStorage storage = new CrashingStorage();
    private final List<RecordPosition> positions = new ArrayList<>();
    private Segment segment;

    @BeforeEach
    void fillASegment() throws IOException {
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            for (int i = 0; i < 2 * RECORDS; i++) {
                log.append("/" + i, 1, Kind.SNAPSHOT, new byte[1000], new Outcome());
            }
            log.flush();
        }
        segment = Segment.open(storage, 1);
        var reader = new SegmentIterator(new SegmentReadBuffer(segment));
        while (positions.size() < RECORDS) {
            positions.add(reader.next().getValue());
        }
    }

    @Test
    void adjacentRecordsNeedFewReads() {
        int before = storage.reads();
        var window = new SegmentReadBuffer(segment);
        var keys = positions.stream().map(each -> RecordFormat.key(window.body(each)));
        assertThat(keys)
                .hasSize(RECORDS)
                .doesNotHaveDuplicates()
                .startsWith("/0")
                .endsWith("/" + (RECORDS - 1));
        assertThat(storage.reads() - before).isEqualTo(3);
    }

    @Test
    void aRecordBeforeTheWindowIsRead() {
        var window = new SegmentReadBuffer(segment);
        window.body(positions.getLast());
        assertThat(RecordFormat.key(window.body(positions.getFirst()))).isEqualTo("/0");
    }

    @Test
    void anUnreadableSectorAffectsOnlyItsOwnRecord() {
        int unreadable = positions.get(1).offset();
        storage.unreadableAt(unreadable);
        var window = new SegmentReadBuffer(segment);
        assertThat(RecordFormat.key(window.body(positions.get(0)))).isEqualTo("/0");
        assertThatThrownBy(() -> window.body(positions.get(1)))
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("can't be read at offset " + unreadable);
        assertThat(RecordFormat.key(window.body(positions.get(2)))).isEqualTo("/2");
    }
}
