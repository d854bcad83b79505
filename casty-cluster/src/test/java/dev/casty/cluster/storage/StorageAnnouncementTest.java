package dev.casty.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageAnnouncementTest {
    @Test
    void anAnnouncementSurvivesARoundTrip() {
        for (var charter :
                List.of(VoterConfig.NONE, VoterConfig.of(List.of(1L, 2L)).with(3))) {
            var announcement = new StorageAnnouncement(7, true, true, true, true, charter);
            var bytes = Unpooled.buffer();
            announcement.write(bytes);
            assertThat(StorageAnnouncement.read(bytes)).isEqualTo(announcement);
            assertThat(bytes.isReadable()).isFalse();
        }
    }

    @Test
    void anAnnouncementHasTheFlagsThatThePreviousReleaseNeeds() {
        var bytes = Unpooled.buffer();

        new StorageAnnouncement(7, false, false, false, false, VoterConfig.NONE).write(bytes);

        assertThat(ByteBufUtil.hexDump(bytes)).isEqualTo("0000000000000007" + "13");
    }
}
