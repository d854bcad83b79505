package dev.casty.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageAnnouncementTest {
    @Test
    void anAnnouncementSurvivesARoundTrip() {
        for (var charter :
                List.of(VoterConfig.NONE, VoterConfig.of(List.of(1L, 2L)).with(3))) {
            var announcement = new StorageAnnouncement(7, true, true, true, true, true, true, true, charter);
            var bytes = Unpooled.buffer();
            announcement.write(bytes);
            assertThat(StorageAnnouncement.read(bytes)).isEqualTo(announcement);
            assertThat(bytes.isReadable()).isFalse();
        }
    }

    @Test
    void anEarlierVersionAnnouncesOnlyItsStorageId() {
        assertThat(StorageAnnouncement.read(Unpooled.buffer().writeLong(7)))
                .isEqualTo(
                        new StorageAnnouncement(7, false, false, false, false, false, false, false, VoterConfig.NONE));
    }
}
