package dev.casty.runtime.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that buffered reads behave like individual ones. */
class SegmentWindowTest {
    private static final int SEGMENT = 1 << 20;
    private static final int RECORDS = 600;

    private final CrashingStorage storage = new CrashingStorage();
    private final List<Position> positions = new ArrayList<>();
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
        var reader = new SegmentReader(new SegmentWindow(segment));
        while (positions.size() < RECORDS) {
            positions.add(reader.next().getValue());
        }
    }

    @Test
    void adjacentRecordsNeedFewReads() {
        int before = storage.reads();
        var window = new SegmentWindow(segment);
        var keys = positions.stream().map(each -> Records.key(window.body(each)));
        assertThat(keys)
                .hasSize(RECORDS)
                .doesNotHaveDuplicates()
                .startsWith("/0")
                .endsWith("/" + (RECORDS - 1));
        assertThat(storage.reads() - before).isEqualTo(3);
    }

    @Test
    void aRecordBeforeTheWindowIsRead() {
        var window = new SegmentWindow(segment);
        window.body(positions.getLast());
        assertThat(Records.key(window.body(positions.getFirst()))).isEqualTo("/0");
    }

    @Test
    void anUnreadableSectorAffectsOnlyItsOwnRecord() {
        int unreadable = positions.get(1).offset();
        storage.unreadableAt(unreadable);
        var window = new SegmentWindow(segment);
        assertThat(Records.key(window.body(positions.get(0)))).isEqualTo("/0");
        assertThatThrownBy(() -> window.body(positions.get(1)))
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("can't be read at offset " + unreadable);
        assertThat(Records.key(window.body(positions.get(2)))).isEqualTo("/2");
    }
}
