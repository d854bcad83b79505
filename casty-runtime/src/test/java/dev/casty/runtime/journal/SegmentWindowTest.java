package dev.casty.runtime.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.runtime.storage.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Records are read many at a time, and as if each was read by itself. */
class SegmentWindowTest {
    private static final int SEGMENT = 1 << 20;
    private static final int RECORDS = 600;

    private final CrashingStorage storage = new CrashingStorage();
    private final List<Position> positions = new ArrayList<>();
    private Segment segment;
    private int reads;
    private int unreadable = -1;

    @BeforeEach
    void fillASegment() throws IOException {
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            for (int i = 0; i < 2 * RECORDS; i++) {
                log.append("/" + i, 1, Kind.SNAPSHOT, new byte[1000], new Outcome());
            }
            log.flush();
        }
        var file = new Watched(storage.open(Segment.name(1)));
        segment = new Segment(storage, 1, file, SEGMENT, Segment.FIRST_FORMAT);
        var reader = new SegmentReader(new SegmentWindow(segment));
        while (positions.size() < RECORDS) {
            positions.add(reader.next().getValue());
        }
        reads = 0;
    }

    @Test
    void recordsThatLieTogetherTakeFewReads() {
        var window = new SegmentWindow(segment);
        var keys = positions.stream().map(each -> Records.key(window.body(each)));
        assertThat(keys)
                .hasSize(RECORDS)
                .doesNotHaveDuplicates()
                .startsWith("/0")
                .endsWith("/" + (RECORDS - 1));
        assertThat(reads).isEqualTo(3);
    }

    @Test
    void aRecordBeforeTheWindowIsRead() {
        var window = new SegmentWindow(segment);
        window.body(positions.getLast());
        assertThat(Records.key(window.body(positions.getFirst()))).isEqualTo("/0");
    }

    @Test
    void aSectorThatCannotBeReadConcernsItsOwnRecordAlone() {
        unreadable = positions.get(1).offset();
        var window = new SegmentWindow(segment);
        assertThat(Records.key(window.body(positions.get(0)))).isEqualTo("/0");
        assertThatThrownBy(() -> window.body(positions.get(1)))
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("can't be read at offset " + unreadable);
        assertThat(Records.key(window.body(positions.get(2)))).isEqualTo("/2");
    }

    private final class Watched implements StorageFile {
        private final StorageFile file;

        Watched(StorageFile file) {
            this.file = file;
        }

        @Override
        public void read(ByteBuffer bytes, long position) throws IOException {
            reads++;
            if (position <= unreadable && unreadable < position + bytes.remaining()) {
                throw new IOException("Input/output error");
            }
            file.read(bytes, position);
        }

        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
            file.write(bytes, position);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void force() throws IOException {
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
